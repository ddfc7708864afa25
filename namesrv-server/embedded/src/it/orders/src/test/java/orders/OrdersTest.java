package orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.namesrv.embedded.NameServerExtension;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class OrdersTest {
    @RegisterExtension
    static final NameServerExtension namesrv = new NameServerExtension();

    @TempDir
    static Path store;

    @Test
    void an_order_arrives() throws Exception {
        BrokerController broker = startBroker();
        try {
            broker.getTopicConfigManager().updateTopicConfig(new TopicConfig("Orders"));
            broker.registerBrokerAll(true, false, true);
            namesrv.server().awaitTopic("Orders");

            DefaultMQProducer producer = new DefaultMQProducer("orders-out");
            producer.setNamesrvAddr(namesrv.address());
            producer.setSendMsgTimeout(30_000);
            producer.start();
            producer.send(new Message("Orders", "one order".getBytes(StandardCharsets.UTF_8)));

            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("orders-in");
            consumer.setNamesrvAddr(namesrv.address());
            consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            consumer.subscribe("Orders", "*");
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                messages.forEach(message -> received.add(new String(message.getBody(), StandardCharsets.UTF_8)));
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
            consumer.start();

            assertEquals("one order", received.poll(30, TimeUnit.SECONDS));

            consumer.shutdown();
            producer.shutdown();
        } finally {
            broker.shutdown();
        }
    }

    static BrokerController startBroker() throws Exception {
        // Without this property, name servers treat the broker as version 3.0.
        System.setProperty("rocketmq.remoting.version", Integer.toString(MQVersion.CURRENT_VERSION));
        BrokerConfig config = new BrokerConfig();
        config.setBrokerName("broker-a");
        config.setBrokerIP1("127.0.0.1");
        config.setNamesrvAddr(namesrv.address());
        NettyServerConfig server = new NettyServerConfig();
        server.setListenPort(freePort());
        MessageStoreConfig storage = new MessageStoreConfig();
        storage.setStorePathRootDir(store.toString());
        storage.setStorePathCommitLog(store.resolve("commitlog").toString());
        storage.setMappedFileSizeCommitLog(4 << 20);
        storage.setHaListenPort(freePort());
        BrokerController broker = new BrokerController(config, server, new NettyClientConfig(), storage);
        assertTrue(broker.initialize());
        broker.start();
        return broker;
    }

    static int freePort() throws Exception {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}

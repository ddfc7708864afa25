package io.namesrv.system.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Constants and steps that the field tests share. */
public final class Clusters {
    public static final String CLUSTER = "FieldCluster";
    public static final String TOPIC = "FieldTopic";
    public static final String NEWEST = "5.5.1";

    /**
     * A 5.x broker registers about ten seconds after its start. All brokers renew their registration every 30 seconds.
     */
    public static final Duration REGISTRATION_LIMIT = Duration.ofSeconds(60);

    private Clusters() {}

    /** Provides every tested release, with our daemon and optionally with Apache's name server of the same release. */
    public static final class Releases implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            return withNameServers("4.9.7", "5.3.3", NEWEST);
        }
    }

    /** Provides the same for releases from 5.0 on. */
    public static final class ReleasesFrom5 implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            return withNameServers("5.3.3", NEWEST);
        }
    }

    /** Provides the same for releases with a broker container. The jar of 5.5.1's container is not available. */
    public static final class ReleasesWithContainer implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            return withNameServers("5.3.3", "5.5.0");
        }
    }

    /** Provides our daemon and optionally Apache's name server of the newest release. */
    public static final class NameServers implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            return NamesrvUnderTest.oursAndApache(NEWEST).map(Arguments::of);
        }
    }

    private static Stream<Arguments> withNameServers(String... versions) {
        return Arrays.stream(versions)
                .flatMap(version ->
                        NamesrvUnderTest.oursAndApache(version).map(server -> Arguments.of(version, server)));
    }

    /** Creates a master of the cluster on a free port. */
    public static BrokerSetup master(String name) {
        return BrokerSetup.master(CLUSTER, name, FreePorts.forBroker());
    }

    /** Creates a master that registers every 10 seconds, and applies a new list of name servers within a second. */
    public static BrokerSetup responsiveMaster(String name) {
        return master(name).with("registerNameServerPeriod", "10000").with("updateNameServerAddrPeriod", "1000");
    }

    /** Waits until all these brokers have registered. */
    public static void awaitRegistered(NamesrvProcess namesrv, BrokerSetup... brokers) throws InterruptedException {
        namesrv.awaitCondition("registrations of " + Arrays.toString(brokers), REGISTRATION_LIMIT, () -> {
            String body = namesrv.send(RawQuery.clusters()).body();
            return Arrays.stream(brokers).allMatch(broker -> body.contains('"' + broker.address() + '"'));
        });
    }

    /** Creates or changes a topic on one master. Sends the request of mqadmin, without the time that mqadmin needs. */
    public static void updateTopic(BrokerSetup master, String topic, int queues, int perm) throws IOException {
        RawQuery request = RawQuery.of(
                17,
                Map.ofEntries(
                        Map.entry("topic", topic),
                        Map.entry("defaultTopic", "TBW102"),
                        Map.entry("readQueueNums", Integer.toString(queues)),
                        Map.entry("writeQueueNums", Integer.toString(queues)),
                        Map.entry("perm", Integer.toString(perm)),
                        Map.entry("topicFilterType", "SINGLE_TAG"),
                        Map.entry("order", "false")));
        RawQuery.Response response = request.send(new NamesrvAddress(master.port(), false));
        assertThat(response.code()).as(response.header()).isZero();
    }

    /** Creates the topic with four queues on each of these masters, which must be all masters of the cluster. */
    public static void createTopic(ApachePeers peers, BrokerSetup... masters) throws IOException, InterruptedException {
        String output = peers.mqadmin("updateTopic", "-c", CLUSTER, "-t", TOPIC, "-r", "4", "-w", "4");
        for (BrokerSetup master : masters) {
            assertThat(output).contains("create topic to " + master.address() + " success");
        }
    }
}

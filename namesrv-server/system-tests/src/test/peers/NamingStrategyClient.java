import com.alibaba.fastjson.PropertyNamingStrategy;
import com.alibaba.fastjson.parser.ParserConfig;
import com.alibaba.fastjson.serializer.SerializeConfig;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/**
 * {@link PeerClient} in an application that has set the global naming strategy of fastjson: {@code NamingStrategyClient
 * STRATEGY NAMESRV TOPIC COUNT}. First prints a header as the client encodes it.
 */
public final class NamingStrategyClient {
    public static void main(String[] args) throws Exception {
        PropertyNamingStrategy strategy = PropertyNamingStrategy.valueOf(args[0]);
        SerializeConfig.getGlobalInstance().propertyNamingStrategy = strategy;
        ParserConfig.getGlobalInstance().propertyNamingStrategy = strategy;
        RemotingCommand request = RemotingCommand.createRequestCommand(105, null);
        request.addExtField("topic", args[2]);
        System.out.println("header " + new String(RemotingSerializable.encode(request), StandardCharsets.UTF_8));
        PeerClient.main(Arrays.copyOfRange(args, 1, args.length));
    }
}

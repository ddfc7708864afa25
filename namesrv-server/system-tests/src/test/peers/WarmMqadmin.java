import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/**
 * Runs {@code mqadmin} once, after loading its network classes. Otherwise, they load during the five seconds that it waits
 * for its first response, which is too short on a busy machine. A retry would hide a timeout of the server, and could
 * apply a change twice.
 */
public final class WarmMqadmin {
    private static final int TIMEOUT_MILLIS = 60_000;

    public static void main(String[] args) throws Exception {
        warmUp();
        MQAdminStartup.main(args);
    }

    /** Sends a command to an echo server in this process. */
    static void warmUp() throws Exception {
        NettyClientConfig config = new NettyClientConfig();
        config.setUseTLS(false);
        config.setConnectTimeoutMillis(TIMEOUT_MILLIS);
        NettyRemotingClient client = new NettyRemotingClient(config);
        client.start();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            new Thread(new FutureTask<>(() -> echo(server))).start();
            // The command is marked as a response, so that its echo completes the call.
            client.invokeSync(
                    "127.0.0.1:" + server.getLocalPort(), RemotingCommand.createResponseCommand(0, ""), TIMEOUT_MILLIS);
        } finally {
            client.shutdown();
        }
    }

    private static long echo(ServerSocket server) throws IOException {
        try (Socket socket = server.accept()) {
            return socket.getInputStream().transferTo(socket.getOutputStream());
        }
    }
}

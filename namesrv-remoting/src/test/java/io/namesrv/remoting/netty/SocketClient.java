package io.namesrv.remoting.netty;

import io.namesrv.remoting.protocol.HeaderCodec;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.MalformedHeaderException;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Map;

/** A client on a plain socket that can send any bytes. */
final class SocketClient implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 20_000;

    final Socket socket;
    private final DataInputStream in;

    SocketClient(InetSocketAddress server) throws IOException {
        this(server, 0);
    }

    SocketClient(InetSocketAddress server, int receiveBuffer) throws IOException {
        socket = new Socket();
        if (receiveBuffer > 0) {
            socket.setReceiveBufferSize(receiveBuffer);
        }
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()), PATIENCE_MILLIS);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    static RemotingCommand request(int code, int opaque) {
        return RemotingCommand.request(code, Map.of()).withOpaque(opaque).withVersion(479);
    }

    SocketClient send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    SocketClient send(RemotingCommand request) throws IOException {
        return send(Frames.encode(request));
    }

    RemotingCommand receive() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        int headerLength = (frame[1] & 0xFF) << 16 | (frame[2] & 0xFF) << 8 | (frame[3] & 0xFF);
        byte[] header = Arrays.copyOfRange(frame, 4, 4 + headerLength);
        byte[] body = Arrays.copyOfRange(frame, 4 + headerLength, frame.length);
        try {
            return HeaderCodec.of(SerializeType.ofCode(frame[0]).orElseThrow(), HeaderLimits.DEFAULT)
                    .decode(header, body);
        } catch (MalformedHeaderException e) {
            throw new IOException(e);
        }
    }

    RemotingCommand sendAndReceive(int code, int opaque) throws IOException {
        return send(request(code, opaque)).receive();
    }

    /** Returns whether the server has closed the connection without sending further data. */
    boolean isClosedByServer() throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

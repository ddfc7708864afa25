package io.namesrv.server.support;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A client connection that counts the sent and received bytes. With TLS it counts them unencrypted. */
public final class CountingConnection implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream input;
    private int lastOpaque;
    private long bytesSent;
    private long bytesReceived;

    private CountingConnection(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(10_000);
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    public static CountingConnection plain(int port) throws IOException {
        return new CountingConnection(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Opens a TLS connection that accepts any server certificate. */
    public static CountingConnection tls(int port) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAllManager()}, null);
        return new CountingConnection(context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port));
    }

    /** Sends requests in one write and reads the same number of responses. */
    public void request(Request... requests) throws IOException {
        send(requests);
        for (int i = 0; i < requests.length; i++) {
            bytesReceived += 4 + Frame.readBytes(input).length;
        }
    }

    /** Sends requests in one write. */
    public void send(Request... requests) throws IOException {
        byte[] bytes = Request.bytes(out -> {
            for (Request request : requests) {
                out.write(request.opaque(++lastOpaque).frame());
            }
        });
        write(bytes);
    }

    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
        bytesSent += bytes.length;
    }

    public long bytesSent() {
        return bytesSent;
    }

    public long bytesReceived() {
        return bytesReceived;
    }

    /** Returns the client's address, as the server reports it. */
    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static final class TrustAllManager implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

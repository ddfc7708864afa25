package client;

import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.NamesrvClientOptions;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Application code, which is compiled without the embedded server. */
final class TlsClients {
    private TlsClients() {}

    static NamesrvClient trusting(X509Certificate certificate, String address) throws SSLException {
        SslContext tls = SslContextBuilder.forClient().trustManager(certificate).build();
        NamesrvClientOptions options = NamesrvClientOptions.DEFAULT.withRequestTimeout(Duration.ofSeconds(30));
        return new NamesrvClient(address, options, () -> Optional.of(tls));
    }
}

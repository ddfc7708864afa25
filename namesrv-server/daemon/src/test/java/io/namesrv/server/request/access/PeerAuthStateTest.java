package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Test;

class PeerAuthStateTest {
    @Test
    void certificate_is_known_only_by_its_common_name_and_dns_names() throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .subject("CN=broker,OU=operators")
                .addSanDnsName("b1.example.com")
                .addSanRfc822Name("someone@ops.example.com")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();

        assertThat(PeerAuthState.names(bundle.getCertificate())).containsExactly("broker", "b1.example.com");
    }
}

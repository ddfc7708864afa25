package io.namesrv.system.chaos;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents another certificate in each handshake, with a chain of three. The certificates have the same key, which
 * saves the test time but does not save the server memory. Thread-safe.
 */
final class ClientCertificates extends X509ExtendedKeyManager {

    private final X509Bundle issuer;
    private final X509Bundle operator;
    private final List<X509Certificate[]> chains = new ArrayList<>();
    private int used;

    ClientCertificates(Algorithm authorityKeys) throws Exception {
        X509Bundle root = named("root")
                .algorithm(authorityKeys)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        issuer = named("issuer")
                .algorithm(authorityKeys)
                .setIsCertificateAuthority(true)
                .buildIssuedBy(root);
        operator = named("operator").rsa2048().buildIssuedBy(issuer);
    }

    private static CertificateBuilder named(String name) {
        return new CertificateBuilder().subject("CN=" + name + ",OU=Messaging,O=Example,L=Hangzhou,C=CN");
    }

    X509Bundle operator() {
        return operator;
    }

    /** Issues the certificates for the next handshakes, which would otherwise wait for the signatures. */
    synchronized void prepare(int handshakes) throws Exception {
        while (chains.size() < used + handshakes) {
            String name = "client-" + chains.size() + ".example.com";
            chains.add(named(name)
                    .publicKey(operator.getKeyPair().getPublic())
                    .addSanDnsName(name)
                    .addExtendedKeyUsageClientAuth()
                    .setKeyUsage(true, CertificateBuilder.KeyUsage.digitalSignature)
                    .buildIssuedBy(issuer)
                    .getCertificatePathWithRoot());
        }
    }

    /** Begins again with the first certificate. */
    synchronized void rewind() {
        used = 0;
    }

    @Override
    public synchronized String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return Integer.toString(used++);
    }

    @Override
    public synchronized X509Certificate[] getCertificateChain(String alias) {
        return chains.get(Integer.parseInt(alias));
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return operator.getKeyPair().getPrivate();
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        throw new UnsupportedOperationException();
    }
}

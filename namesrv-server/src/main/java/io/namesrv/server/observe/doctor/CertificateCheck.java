package io.namesrv.server.observe.doctor;

import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.config.CheckName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds loaded TLS certificates that expire within 30 days. */
final class CertificateCheck extends StandingCheck {
    private static final Duration WARNING_PERIOD = Duration.ofDays(30);

    private final ReloadingSslContexts tls;

    CertificateCheck(ReloadingSslContexts tls) {
        super(
                CheckName.CERTIFICATE_EXPIRING,
                "TLS connections fail after the certificate has expired. Replace the file. The name"
                        + " server loads it without a restart.");
        this.tls = tls;
    }

    @Override
    void inspect(Inspection inspection, Findings findings) {
        tls.decisiveCertificates().forEach((setting, certificate) -> {
            Instant expiry = certificate.getNotAfter().toInstant();
            if (expiry.isBefore(inspection.now().plus(WARNING_PERIOD))) {
                String cause = (expiry.isBefore(inspection.now()) ? "expired at " : "expires at ") + expiry;
                String subject = certificate.getSubjectX500Principal().getName();
                findings.add(new Finding(setting, cause, List.of(subject), List.of()));
            }
        });
    }
}

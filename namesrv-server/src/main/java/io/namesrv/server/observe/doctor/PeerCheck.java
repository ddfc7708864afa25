package io.namesrv.server.observe.doctor;

import io.namesrv.server.cluster.compare.ComparisonResult;
import io.namesrv.server.cluster.compare.PeerComparisonJob;
import io.namesrv.server.config.CheckName;
import java.util.Optional;

/** A check that reads the latest comparison of this server with the name servers in {@code comparePeers}. */
abstract class PeerCheck extends StandingCheck {
    private final PeerComparisonJob comparisons;

    PeerCheck(PeerComparisonJob comparisons, CheckName name, String advice) {
        super(name, advice);
        this.comparisons = comparisons;
    }

    abstract void inspect(ComparisonResult comparison, Inspection inspection, Findings findings);

    @Override
    final void inspect(Inspection inspection, Findings findings) {
        Optional<ComparisonResult> latest = comparisons.latest();
        if (latest.isEmpty()) {
            findings.skip(
                    comparisons.isEnabled()
                            ? "the first comparison has not finished"
                            : "comparePeers contains no other name server");
            return;
        }
        latest.get().servers().stream()
                .filter(server -> !server.responded())
                .findFirst()
                .ifPresent(server -> findings.skip(server.server() + " returned no data"));
        inspect(latest.get(), inspection, findings);
    }
}

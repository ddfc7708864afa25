package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests clients that rename the members of their headers, because they share fastjson with their application. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class NamingStrategyFieldTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "4.9.7, SnakeCase, ext_fields",
        "4.9.7, PascalCase, ExtFields",
        "4.9.7, KebabCase, ext-fields",
        "5.3.3, SnakeCase, ext_fields"
    })
    void client_with_a_global_naming_strategy_delivers_all_messages(String version, String strategy, String member)
            throws Exception {
        BrokerSetup master = Clusters.master("field-a");
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.start(directory));
            ApachePeers peers = ApachePeers.withFastjson(version, directory, namesrv.address());
            processes.add(peers.startBroker(master));
            Clusters.awaitRegistered(namesrv, master);
            Clusters.updateTopic(master, Clusters.TOPIC, 4, 6);

            String output = peers.withJvmOptions(ApachePeers.QUICK_REBALANCE)
                    .run("client", "NamingStrategyClient", strategy, namesrv.address(), Clusters.TOPIC, "8");

            assertThat(output).contains('"' + member + "\":{\"topic\"", "received 8 of 8");
            namesrv.stopCleanly();
        }
    }
}

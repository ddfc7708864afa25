package io.namesrv.server.config;

import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.NamesrvController;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.ManualJobs;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which saved settings a server applies if another server has used its home directory. */
final class SharedSettingsDaemonTest {
    private static final String FIRST_SETTING = "orderMessageEnable=true";
    private static final String SECOND_SETTING = "slowRequestMillis=500";

    private final int firstPort = FreePorts.forServer();
    private final int secondPort = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("routeSnapshotEnable", true).with("listenPort", firstPort);

    private Path file() {
        return daemon.dataFile("namesrv.properties");
    }

    private static Request update(String setting) {
        return Request.of(UPDATE_NAMESRV_CONFIG).body(setting);
    }

    private void save(String setting) throws IOException {
        assertThat(daemon.request(update(setting))).isEqualTo(Reply.SUCCESS);
    }

    /** Restarts the first server with the file of a release that records no owner. */
    private void upgradeFirstServer() throws Exception {
        Files.writeString(file(), FIRST_SETTING + "\n");
        daemon.restart();
    }

    /** Runs a second server beside the first. It needs its own key/value settings to accept changes. */
    private Reply updateAtSecondServer() throws Exception {
        daemon.with("listenPort", secondPort).with("kvConfigPath", daemon.dataFile("second.json"));
        try (NamesrvController second = daemon.newController();
                DaemonConnection connection =
                        new DaemonConnection(second.start().getPort())) {
            return connection.request(update(SECOND_SETTING));
        } finally {
            daemon.with("listenPort", firstPort).without("kvConfigPath");
        }
    }

    private List<String> settingsAfterRestartOn(int port) throws Exception {
        daemon.with("listenPort", port).restart();
        return daemon.request(Request.of(GET_NAMESRV_CONFIG)).body().lines().toList();
    }

    private String rejectionBecauseOf(int ownerPort) {
        return "the settings could not be saved, nothing was changed: " + file()
                + " is not used, because the name server at 127.0.0.1:" + ownerPort
                + " has saved it (set configStorePath to another path; to use the file, remove the other server's"
                + " settings from it, replace the content of " + file() + ".owner with 127.0.0.1:"
                + (ownerPort == firstPort ? secondPort : firstPort) + ", and restart this server)";
    }

    @Test
    void upgraded_server_keeps_its_settings_when_a_second_server_saves_one() throws Exception {
        upgradeFirstServer();

        assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);

        assertThat(settingsAfterRestartOn(firstPort)).contains(FIRST_SETTING, SECOND_SETTING);
        save("orderMessageEnable=false");
    }

    @Test
    void upgraded_server_keeps_its_settings_when_the_second_server_later_runs_alone() throws Exception {
        upgradeFirstServer();
        assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);

        assertThat(settingsAfterRestartOn(secondPort)).contains(SECOND_SETTING);
        save("slowRequestMillis=600");

        assertThat(settingsAfterRestartOn(firstPort)).contains(FIRST_SETTING);
    }

    @Test
    void upgraded_server_keeps_its_settings_when_the_previous_owner_of_the_snapshot_starts_right_after_it()
            throws Exception {
        try (ManualJobs jobs = new ManualJobs(daemon.with("listenPort", secondPort))) {
            daemon.with("listenPort", firstPort);
            upgradeFirstServer();
            assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS); // before the first server writes a snapshot
            jobs.restart();
            assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);

            assertThat(settingsAfterRestartOn(firstPort)).contains(FIRST_SETTING);
        }
    }

    @Test
    void second_server_neither_changes_nor_loads_a_file_that_the_first_has_saved() throws Exception {
        upgradeFirstServer();
        save(FIRST_SETTING);

        assertThat(updateAtSecondServer().remark()).isEqualTo(rejectionBecauseOf(firstPort));
        assertThat(settingsAfterRestartOn(secondPort)).contains("orderMessageEnable=false");
        assertThat(settingsAfterRestartOn(firstPort)).contains(FIRST_SETTING).doesNotContain(SECOND_SETTING);
    }

    @Test
    void first_server_neither_changes_nor_loads_a_file_that_the_second_has_created() throws Exception {
        assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);

        assertThat(daemon.request(update(FIRST_SETTING)).remark()).isEqualTo(rejectionBecauseOf(secondPort));
        assertThat(settingsAfterRestartOn(firstPort)).doesNotContain(SECOND_SETTING);
        assertThat(settingsAfterRestartOn(secondPort)).contains(SECOND_SETTING);
    }

    /** Follows the advice of the warning and of {@code docs/upgrade.md} for a file that "is not used". */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void server_keeps_its_settings_after_the_operator_names_it_as_the_owner(boolean wasSecond) throws Exception {
        int ownerPort = wasSecond ? secondPort : firstPort;
        int otherPort = wasSecond ? firstPort : secondPort;
        Path ownerFile = daemon.dataFile("namesrv.properties.owner");
        assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);
        Files.writeString(ownerFile, "127.0.0.1:" + otherPort + "\n"); // with 1.5.2, any writer became the owner
        assertThat(settingsAfterRestartOn(ownerPort)).doesNotContain(SECOND_SETTING);

        Files.writeString(ownerFile, "127.0.0.1:" + ownerPort + "\n");

        assertThat(settingsAfterRestartOn(ownerPort)).contains(SECOND_SETTING);
        save(FIRST_SETTING);
        assertThat(settingsAfterRestartOn(otherPort)).doesNotContain(FIRST_SETTING, SECOND_SETTING);
        assertThat(daemon.request(update(FIRST_SETTING)).remark()).isEqualTo(rejectionBecauseOf(ownerPort));
        assertThat(settingsAfterRestartOn(ownerPort)).contains(FIRST_SETTING, SECOND_SETTING);
    }

    @Test
    void file_that_the_operator_has_chosen_stays_shared() throws Exception {
        daemon.with("configStorePath", file()).restart();

        assertThat(updateAtSecondServer()).isEqualTo(Reply.SUCCESS);
        save(FIRST_SETTING);

        assertThat(settingsAfterRestartOn(secondPort)).contains(FIRST_SETTING, SECOND_SETTING);
        assertThat(file().getParent()).isDirectoryNotContaining("glob:**.{owner,second-*}");
    }

    @Test
    void single_server_keeps_its_settings_when_its_port_changes() throws Exception {
        save(FIRST_SETTING);

        assertThat(settingsAfterRestartOn(secondPort)).contains(FIRST_SETTING);
    }

    @Test
    void start_while_the_previous_process_still_stops_is_not_a_second_server() throws Exception {
        save(FIRST_SETTING);
        daemon.stop();
        try (NamesrvController stopping = daemon.newController()) { // has the locks, but not the port
            assertThat(settingsAfterRestartOn(stopping.port())).contains(FIRST_SETTING);
        }

        assertThat(settingsAfterRestartOn(secondPort)).contains(FIRST_SETTING);
    }
}

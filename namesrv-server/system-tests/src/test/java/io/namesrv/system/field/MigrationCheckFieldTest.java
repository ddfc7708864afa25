package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code check-config --migration} beside Apache's name server. {@link MigrationTlsFieldTest} covers TLS. */
@Tag("field")
@ParameterizedClass
@ValueSource(strings = {"4.9.7", Clusters.NEWEST})
final class MigrationCheckFieldTest extends MigrationFixture {
    @Test
    void usual_server_passes_with_and_without_an_order_configuration_until_it_stops() throws Exception {
        startApache("orderMessageEnable=true\nserverWorkerThreads=4");
        assertThat(check(0)).matches("capacity .*\nok\n");
        saveOrderConfiguration();
        assertThat(check(0)).matches("capacity .*\nok\n");

        old.kill();
        assertThat(check(65)).startsWith("error: cannot compare with the old server: no server listens on ");
    }

    @ParameterizedTest
    @CsvSource({
        "../conf/kvConfig.json, C.UTF-8",
        "D:\\\\data\\\\kvConfig.json, C.UTF-8",
        "HOME/\u914d\u7f6e/kvConfig.json, C.UTF-8",
        "HOME/\\u914d\\u7f6e/kvConfig.json, C"
    })
    void path_that_namesrv_reads_differently_fails_until_the_printed_line_is_added(String path, String locale)
            throws Exception {
        oldLocale = locale;
        startApache("kvConfigPath=" + path.replace("HOME", home.toString()));
        saveOrderConfiguration();

        assertThat(repair()).contains("error: kvConfigPath: the old server's key/value settings are in " + directory);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void variable_in_the_path_fails_until_the_printed_file_is_copied() throws Exception {
        startApache("kvConfigPath=${user.home}/namesrv/kvConfig.json");
        saveOrderConfiguration();

        String output = check(65);
        assertThat(output).contains("so copy its file, and set kvConfigPath to the full path of the copy");
        Path copy = Files.copy(Path.of(find(" are in (.*?), but ", output).get(0)), conf.resolve("copy.json"));
        Files.writeString(file, "kvConfigPath=" + copy, APPEND);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void another_home_directory_fails_only_if_the_server_has_settings() throws Exception {
        startApache("", "-Duser.home=" + Files.createDirectory(directory.resolve("data")));
        assertThat(check(0)).matches("capacity .*\nok\n");
        saveOrderConfiguration();

        assertThat(repair()).contains("set kvConfigPath=" + directory + "/data/namesrv/kvConfig.json\n");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void wrong_file_fails_and_the_error_names_the_right_one() throws Exception {
        Path wrong = Files.copy(file, conf.resolve("wrong.properties"));
        startApache("orderMessageEnable=true");
        saveOrderConfiguration();
        file = wrong;

        file = Path.of(find("error: orderMessageEnable: .* use the old server's file (.*?), or ", check(65))
                .get(0));
        assertThat(file).isEqualTo(conf.resolve("namesrv.properties"));
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void relative_path_that_a_run_time_change_has_written_fails_until_the_printed_line_is_added() throws Exception {
        oldDirectory = directory;
        startApache("");
        saveOrderConfiguration();
        ApachePeers.of(version, directory, "127.0.0.1:" + port)
                .mqadmin("updateNamesrvConfig", "-k", "orderMessageEnable", "-v", "true");

        assertThat(repair()).contains("set configStorePath=" + file + "\n");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void settings_that_the_server_could_not_save_fail_until_it_saves_them() throws Exception {
        Path obstacle = Files.createFile(directory.resolve("data"));
        startApache("kvConfigPath=" + obstacle + "/kvConfig.json");
        saveOrderConfiguration();
        Files.delete(obstacle);

        assertThat(check(65))
                .contains("differ from its file " + obstacle + "/kvConfig.json; ", "mqadmin updateKvConfig");
        ApachePeers.of(version, directory, "127.0.0.1:" + port)
                .mqadmin("updateKvConfig", "-s", "own", "-k", "key", "-v", "1");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void value_that_the_locale_garbles_fails_until_its_key_is_deleted() throws Exception {
        assumeTrue(version.startsWith("4."), "5.x writes UTF-8 in any locale");
        startApache("", "-Dfile.encoding=US-ASCII");
        saveOrderConfiguration();
        send(RawQuery.of(PUT_KV_CONFIG, Map.of("namespace", "own", "key", "note", "value", "\u8ba2\u5355")));

        assertThat(check(65)).contains("may garble the key note of the namespace own, ", "mqadmin deleteKvConfig");
        ApachePeers.of(version, directory, "127.0.0.1:" + port).mqadmin("deleteKvConfig", "-s", "own", "-k", "note");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    private void runCommandsAsAnotherUser() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can change the user");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        launcher.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }

    @Test
    void root_gets_a_warning_beside_the_server_of_another_user() throws Exception {
        runCommandsAsAnotherUser();
        mqnamesrv(home).awaitOutput(STARTED, LIMIT);
        launcher.clear();

        assertThat(check(0)).startsWith("warning: the old server runs as another user, ");
    }

    @Test
    void another_user_fails() throws Exception {
        runCommandsAsAnotherUser();
        startApache("");

        assertThat(check(65))
                .contains(":" + port + " is not visible; run this command as the server's user and group\n");
    }
}

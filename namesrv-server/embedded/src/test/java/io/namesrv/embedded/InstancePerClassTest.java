package io.namesrv.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Spring reads its dynamic properties while JUnit creates the instance of a test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InstancePerClassTest {
    @RegisterExtension
    static final NameServerExtension namesrv = new NameServerExtension();

    private final NameServer serverAtCreation = namesrv.server();

    @Test
    void server_of_the_tests_is_available_while_the_instance_is_created() {
        assertThat(namesrv.server()).isSameAs(serverAtCreation);
    }
}

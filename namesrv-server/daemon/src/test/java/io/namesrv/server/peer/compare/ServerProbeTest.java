package io.namesrv.server.peer.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.server.client.RefusedException;
import io.namesrv.server.support.FakeNamesrv;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerProbeTest {
    @ParameterizedTest
    @CsvSource({ResponseCode.SYSTEM_BUSY + ", true", ResponseCode.NO_PERMISSION + ", false"})
    void settings_are_queried_again_only_after_a_temporary_rejection(int code, boolean isRepeated) throws Exception {
        AtomicInteger requests = new AtomicInteger();
        CompareOptions options = CompareOptions.of(1, Duration.ofSeconds(30), Optional.empty());
        try (FakeNamesrv server = FakeNamesrv.unresponsive().respondWith(request -> {
                    requests.incrementAndGet();
                    return CompletableFuture.completedFuture(RemotingCommand.error(code, "rejected"));
                });
                ServerProbe probe = ServerProbe.of(List.of(server.address()), 1, options, Optional::empty)
                        .get(0)) {
            assertThatThrownBy(() -> probe.settings().join()).hasCauseInstanceOf(RefusedException.class);
            requests.set(0);

            assertThatThrownBy(() -> probe.settings().join()).hasCauseInstanceOf(RefusedException.class);

            assertThat(requests.get() > 0).isEqualTo(isRepeated);
        }
    }
}

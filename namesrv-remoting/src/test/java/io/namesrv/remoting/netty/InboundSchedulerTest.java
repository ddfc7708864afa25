package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.netty.InboundScheduler.Ticket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InboundSchedulerTest {
    @Test
    void grants_after_the_end_of_a_congestion_leave_half_of_the_quota_to_other_frames() {
        InboundScheduler scheduler = new InboundScheduler(new GlobalInboundQuota(8_000_000, "limit"));
        AtomicInteger resumed = new AtomicInteger();
        List<Ticket> tickets = Stream.generate(() -> new Ticket(true, 0, 1_500_000, resumed::incrementAndGet))
                .limit(4)
                .toList();

        tickets.forEach(scheduler::add);

        assertThat(tickets).map(Ticket::isGranted).containsExactly(true, true, false, false);
        assertThat(resumed).hasValue(4);
    }
}

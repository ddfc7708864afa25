package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.RemotingFakes;
import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.remoting.netty.ConnectionLimiter.Caller;
import io.namesrv.remoting.netty.ConnectionLimiter.Excess;
import io.namesrv.remoting.netty.ConnectionLimiter.Permit;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConnectionLimiterTest {

    private static final int TLS_BYTES = 8 << 10;

    /** The memory for 1,000 connections without TLS. */
    private final AtomicLong memory = new AtomicLong(1101L * ConnectionPolicy.PLAIN_BYTES);

    private ConnectionLimiter limiter = new ConnectionLimiter(
            new ConnectionPolicy(new Capacity(5000, Bound.SETTING), memory::get, 100, 5000, 0, CidrSet.NONE), 4000);

    private boolean local;

    private final List<Permit> permits = new ArrayList<>();

    private Permit permit(int host) {
        Permit permit = new Permit(NetUtil.createInetAddressFromIpAddressString(NetUtil.intToIpAddress(host)));
        permits.add(permit);
        return permit;
    }

    /** Connects clients until one exceeds a limit, and returns the number of admitted clients. */
    private int fill(IntUnaryOperator hostOfClient, int bytes) {
        for (int admitted = 0; ; admitted++) {
            Permit permit = permit(hostOfClient.applyAsInt(admitted));
            if (limiter.acquire(permit).or(() -> limiter.setCost(permit, bytes)).isPresent()) {
                limiter.release(permit);
                return admitted;
            }
        }
    }

    private int fill(IntUnaryOperator hostOfClient) {
        return fill(hostOfClient, ConnectionPolicy.PLAIN_BYTES);
    }

    /** Returns how many connections of this caller pass the gate. */
    private int fillReserve(Caller caller, int host) {
        for (int admitted = 0; ; admitted++) {
            Permit permit = permit(host);
            assertThat(limiter.acquire(permit)).isPresent();
            if (!limiter.tryAdmit(permit, caller, local)) {
                limiter.release(permit);
                return admitted;
            }
        }
    }

    @Test
    void capacity_follows_the_memory_between_the_guarantee_and_the_open_files() {
        assertThat(limiter.capacity()).isEqualTo(new Capacity(1000, Bound.HEAP));
        memory.set(-1);
        assertThat(limiter.capacity()).isEqualTo(new Capacity(100, Bound.HEAP));
        memory.set(1 << 30);
        assertThat(limiter.capacity()).isEqualTo(new Capacity(4000, Bound.OPEN_FILES));
    }

    @Test
    void tls_lowers_the_capacity_until_its_connections_close() {
        assertThat(fill(client -> client, TLS_BYTES)).isEqualTo(437);

        permits.forEach(limiter::release);

        assertThat(limiter).extracting("countByAddress").isEqualTo(Map.of());
        assertThat(fill(client -> client)).isEqualTo(1000);
    }

    @Test
    void burst_that_is_accepted_before_tls_begins_does_not_exceed_the_memory() {
        fill(client -> client);

        permits.forEach(permit -> limiter.setCost(permit, TLS_BYTES));

        assertThat(limiter.open()).isEqualTo(437);
    }

    @Test
    void one_address_leaves_the_last_places_to_others() {
        assertThat(fill(client -> -1)).isEqualTo(953);
        assertThat(fill(client -> client)).isEqualTo(47);
    }

    @Test
    void configured_limits_are_exact() {
        limiter = new ConnectionLimiter(RemotingFakes.fixedLimits(1000, 600), 4000);

        assertThat(fill(client -> 1)).isEqualTo(600);
        assertThat(fillReserve(Caller.BROKER, 1)).isEqualTo(30);
        assertThat(fill(client -> 2)).isEqualTo(370);
    }

    @Test
    void each_caller_leaves_a_part_of_the_reserve_to_more_important_callers() {
        fill(client -> client);

        assertThat(fillReserve(Caller.CLIENT, -1)).isZero();
        assertThat(fillReserve(Caller.OPERATOR_OR_CLIENT, -1)).isEqualTo(12);
        assertThat(fillReserve(Caller.PEER_OR_OPERATOR, -1)).isEqualTo(13);
        local = true;
        assertThat(fillReserve(Caller.PEER_OR_OPERATOR, -1)).isEqualTo(6);
        assertThat(fillReserve(Caller.BROKER, -1)).isEqualTo(19);
    }

    @Test
    void broker_displaces_the_oldest_connection_that_sends_nothing() {
        fill(client -> client);
        List<Excess> silent = IntStream.range(0, 50)
                .mapToObj(host -> limiter.acquire(permit(host)).orElseThrow())
                .toList();
        limiter.setCost(permits.get(permits.size() - 50), TLS_BYTES); // the oldest begins TLS
        Permit broker = permit(-1);

        assertThat(limiter.acquire(broker)).map(Excess::limit).contains("heap");

        assertThat(limiter.tryAdmit(broker, Caller.BROKER, false)).isTrue();
        assertThat(silent).filteredOn(excess -> excess.displaced().isDone()).containsExactly(silent.get(1));
    }

    @Test
    void only_a_large_growth_of_the_tables_closes_clients_and_brokers_get_in_meanwhile() {
        fill(client -> client);

        memory.set(memory.get() * 92 / 100);
        assertThat(limiter.surplus()).isZero();

        memory.set(551L * ConnectionPolicy.PLAIN_BYTES);
        assertThat(limiter.surplus()).isEqualTo(500);
        assertThat(fillReserve(Caller.BROKER, -1)).isEqualTo(25);
    }

    @Test
    void brokers_that_fill_the_reserve_replace_clients_and_then_leave_it_to_others() {
        fill(client -> client);
        assertThat(fillReserve(Caller.BROKER, -1)).isEqualTo(50);
        assertThat(limiter.surplus()).isEqualTo(50);
        permits.subList(0, 50).forEach(limiter::release);

        memory.set(memory.get() * 92 / 100);

        assertThat(fillReserve(Caller.BROKER, -1)).isEqualTo(46);
    }
}

package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.TopicKind;
import io.namesrv.remoting.PeerType;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.doctor.finding.Advice;
import io.namesrv.server.observe.doctor.finding.Finding;
import io.namesrv.server.observe.doctor.finding.Findings;
import io.namesrv.server.request.access.Lockout;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports the programs that this server rejects because of their address, account, TLS or a limit of connections. */
final class LockoutCheck {
    private LockoutCheck() {}

    /** Finds the programs that keep trying. */
    static void inspect(Inspection inspection, Findings findings) {
        report(inspection, findings, Lockout::isPersistent);
    }

    /** Finds rejected clients for {@code explain}. One query counts, because a new producer can give up after it. */
    static List<Finding> findClients(Inspection inspection, Predicate<Lockout> filter) {
        Predicate<Lockout> isClient =
                lockout -> lockout.sender() == PeerType.CLIENT || (lockout.isUnidentified() && lockout.isPersistent());
        StandingCheck check = new StandingCheck(
                CheckName.LOCKED_OUT, (current, findings) -> report(current, findings, isClient.and(filter)));
        return check.run(inspection).findings();
    }

    private static void report(Inspection inspection, Findings findings, Predicate<Lockout> filter) {
        // Brokers and tools also send the requests of clients, so the most specific sender stands for an address.
        Map<String, Lockout> byName = inspection.sources().lockouts().current().stream()
                .filter(filter)
                .collect(Collectors.toMap(
                        Lockout::name,
                        lockout -> lockout,
                        BinaryOperator.maxBy(Comparator.comparing(Lockout::sender))));
        findings.addAll(
                List.copyOf(byName.keySet()), name -> describe(Objects.requireNonNull(byName.get(name)), inspection));
    }

    private static Finding describe(Lockout lockout, Inspection inspection) {
        Phrase cause = Phrase.of(
                "This name server rejects {} at {}: {}.", senderOf(lockout), lockout.host(), reasonOf(lockout));
        long ageMillis = inspection.sources().clock().millis() - lockout.firstMillis();
        // The topics show whose program it is.
        List<String> topics = lockout.topics().stream()
                .filter(topic -> TopicKind.of(topic) != TopicKind.SYSTEM)
                .sorted()
                .toList();
        return new Finding(lockout.name(), cause)
                .affecting(topics)
                .advising(adviceFor(lockout))
                .startedBy(inspection.now().minusMillis(ageMillis));
    }

    private static Phrase senderOf(Lockout lockout) {
        return switch (lockout.sender()) {
            case CLIENT -> Phrase.of("a client");
            case BROKER -> Phrase.of("a broker");
            case ADMIN -> Phrase.of("a tool");
            case PEER -> Phrase.of("a name server");
            case UNKNOWN -> Phrase.of("a program");
        };
    }

    static Phrase reasonOf(Lockout lockout) {
        return switch (lockout.reason()) {
            case ADDRESS -> Phrase.of("its address is not in {}", lockout.detail());
            case UNSIGNED -> Phrase.of("it does not sign its requests");
            case UNKNOWN_ACCOUNT -> Phrase.of("its account {} does not exist", lockout.detail());
            case WRONG_SIGNATURE -> Phrase.of("its signature for the account {} is wrong", lockout.detail());
            case NO_PERMISSION -> Phrase.of("its account lacks a permission ({})", lockout.detail());
            case TLS_REQUIRED -> Phrase.of("it does not use TLS");
            case TLS_DISABLED -> Phrase.of("it uses TLS, which is disabled here");
            case TLS_HANDSHAKE ->
                Phrase.of("its handshake does not complete ({})", ForeignMessages.toPhrase(lockout.detail()));
            case PROXY_HEADER -> Phrase.of("it sends no PROXY header");
            case UNLISTED_PROXY -> Phrase.of("it sends a PROXY header, but its address is not in proxyProtocolFrom");
            case CONNECTION_LIMIT -> Phrase.of("too many connections are open ({})", lockout.detail());
        };
    }

    private static Advice adviceFor(Lockout lockout) {
        return switch (lockout.reason()) {
            case ADDRESS -> Advice.ALLOW_ADDRESS;
            case UNSIGNED, UNKNOWN_ACCOUNT, WRONG_SIGNATURE -> Advice.GIVE_KEYS;
            case NO_PERMISSION -> Advice.EXTEND_ACCOUNT;
            case TLS_REQUIRED -> Advice.ENABLE_TLS;
            case TLS_DISABLED -> Advice.ALLOW_TLS;
            case TLS_HANDSHAKE -> Advice.CORRECT_TLS;
            case PROXY_HEADER -> Advice.SEND_PROXY_HEADER;
            case UNLISTED_PROXY -> Advice.LIST_PROXY;
            case CONNECTION_LIMIT -> Advice.forConnectionLimit(lockout.detail());
        };
    }
}

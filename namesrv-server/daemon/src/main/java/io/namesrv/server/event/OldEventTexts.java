package io.namesrv.server.event;

import io.namesrv.server.json.ForeignMessages;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.PhraseRecognizer;
import java.util.List;
import java.util.stream.Stream;

/**
 * The texts of the events that releases up to 2.0.0 have stored, which have no phrase. These templates only keep such
 * events translatable; a new event needs none.
 */
public final class OldEventTexts {
    private static final List<String> TEMPLATES = List.of(
            // changes, whose values can contain any text
            "put namespace={} key={} before=none after={}",
            "put namespace={} key={} before={} after={}",
            "delete namespace={} key={} before=none after=none",
            "delete namespace={} key={} before={} after=none",
            "{} is now {}, was {}",
            // rejected changes
            "Can not update config in black list.",
            "{}: no such setting",
            "{}: cannot change at run time; set it in the configuration and restart the name server",
            "{}: the value must not contain line breaks or control characters",
            "{}: the change would be lost at the next start, because {*} has priority; change or remove it, and restart the name server",
            "the settings could not be saved, nothing was changed: {*}",
            "the body is not UTF-8",
            "namespace or key is null",
            "value is null",
            "the value has more than {} bytes (kvValueMax)",
            "cannot write the key/value configuration, nothing was changed: {*}",
            // denials and limits
            "{*} code={} accessKey={}",
            "address not allowed",
            "account without permission {}",
            "no AccessKey",
            "unknown AccessKey",
            "wrong Signature",
            "too many wrong signatures",
            "only peers can list clients",
            "unauthorized {}",
            "wrong_host {}",
            "cross_site {}",
            "read_only {}",
            "single topic of an unregistered broker",
            "{*}, and {} others",
            "{*} skipped, {*}",
            "connection closed, reason: {}",
            "connection rejected, limit: {}",
            "requests delayed or skipped: {*}",
            // brokers
            "registered",
            "registered changed data, data version {}",
            "filter servers changed",
            "connection closed, kept provisionally",
            "no heartbeat within the timeout",
            "still no heartbeat, removed from routes",
            "stopped before this server started, its port is closed",
            "neither registered nor confirmed by a peer",
            "unregistered by the broker",
            "replaced by another registration",
            "was {}",
            "sends heartbeats again",
            "does not respond",
            "the master had failed before the drain",
            "responds again",
            "borrowed from peer {}",
            "no longer reported as lost",
            "minimum broker ID of the group is {} at {}",
            "{} of {} brokers are overdue, eviction is delayed by 30 s",
            "write permission of {*} removed",
            "write permission of {*} restored",
            "write permission removed until it is restored",
            "write permission restored",
            "write permission removed while the master is silent",
            "write stop ended",
            // topics
            "added with {*}",
            "changed from {*} to {*}",
            "{*}, had {*}",
            "{} write and {} read queues, permission {}",
            "deleted by an operator",
            "no longer registered by the broker",
            "removed with its broker, which was evicted",
            "removed with its broker, whose connection closed",
            "removed with its broker, which had stopped",
            "removed with its broker, which unregistered",
            "static topic mapping changed",
            "{*} in the same transaction",
            // the server
            "{} listens on {}",
            "after {} requests",
            "the process was paused for {} ms",
            "all routes, to {} in {} ms",
            "{*} and {*} were restored",
            "cannot read: {*}",
            "routes of {*} and {*} loaded from peer {}",
            "{*}, {*} and {*} loaded from peers",
            "new connections use the changed files",
            "views: {}",
            "accounts: {}, trusted entries: {}",
            // causes
            "permission denied",
            "no such file or directory",
            "{} already exists",
            "broker ID belongs to a greater state version: {}",
            "broker identity belongs to a live broker: holder={} at {}",
            "{}: the limit of {} is reached",
            "{} (expected: {*})",
            // quantities
            "1 more topic",
            "{} more topics",
            "1 topic",
            "{} topics",
            "1 broker",
            "{} brokers",
            "1 drain",
            "{} drains",
            "1 key/value setting",
            "{} key/value settings");

    public static final PhraseRecognizer RECOGNIZER =
            new PhraseRecognizer(Stream.concat(TEMPLATES.stream(), ForeignMessages.TEMPLATES.stream())
                    .toList());

    private OldEventTexts() {}

    static Phrase toPhrase(EventType kind, String text) {
        int endOfRequest = kind == EventType.CHANGE_REFUSED ? text.indexOf(": ") : -1;
        return endOfRequest < 0
                ? RECOGNIZER.recognize(text)
                : Phrase.of(
                        "{}: {}",
                        text.substring(0, endOfRequest),
                        RECOGNIZER.recognize(text.substring(endOfRequest + 2)));
    }
}

package io.namesrv.server.protocol;

import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.remoting.protocol.Utf8;
import io.namesrv.server.client.wire.TopicJson;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.config.Strictness;
import io.namesrv.server.json.Phrase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates names, addresses and queue numbers. The check methods return the reason if a value is invalid, and an empty
 * {@code Optional} if it is valid.
 *
 * <p>Only what cannot be stored or served safely is invalid, because Apache's server accepts any text. A broker reads
 * its file as Latin-1, and a remark or a tab after a value belongs to the value. A Chinese remark therefore yields the
 * control characters 0x80 to 0x9F, and up to six bytes of UTF-8 for each of its characters.
 *
 * <p>With {@code nameCheck=strict}, names may contain only {@code % | A-Z a-z 0-9 _ - + . : @ #}. With
 * {@code nameCheck=warn}, the default, names with other characters are logged at a limited rate.
 */
public final class NameValidator {
    /** The maximum size, in UTF-8 bytes, of texts without a configurable limit, such as zone names. */
    private static final int TEXT_MAX = 1024;

    private static final int QUEUES_MAX = 65536;
    private static final String PUNCTUATION = "%|_-+.:@#";
    private static final boolean[] STANDARD = standardCharacters();
    private static final Optional<Phrase> BLANK = Optional.of(Phrase.of("is blank"));
    private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})");

    private static final Logger log = LoggerFactory.getLogger(NameValidator.class);

    private final LogRateLimiter warnings = new LogRateLimiter(5, Duration.ofMinutes(1));
    private final boolean strict;
    private final int topicMax;
    private final int brokerMax;
    private final int clusterMax;
    private final int addressMax;

    public NameValidator(NamesrvConfig config) {
        this.strict = config.get(ConfigKeys.NAME_CHECK) == Strictness.STRICT;
        this.topicMax = config.get(LimitKeys.TOPIC_NAME_MAX);
        this.brokerMax = config.get(LimitKeys.BROKER_NAME_MAX);
        this.clusterMax = config.get(LimitKeys.CLUSTER_NAME_MAX);
        this.addressMax = config.get(LimitKeys.ADDRESS_MAX);
    }

    public Optional<Phrase> checkTopic(String name) {
        return name.isBlank() ? BLANK : checkName(name, topicMax, "topicNameMax");
    }

    /**
     * Returns whether an encoded name has only standard characters and a valid length. Otherwise, {@link #checkTopic}
     * must decide.
     */
    public boolean isStandardTopic(byte[] text, int start, int end) {
        return end - start <= topicMax && isStandardName(text, start, end);
    }

    /**
     * Returns the topics that have a name. A broker registers a topic that is named after its cluster, and Apache's
     * server lists it even if that name is empty.
     */
    public static List<String> namedTopics(List<String> topics) {
        return topics.stream().filter(topic -> !topic.isBlank()).toList();
    }

    /**
     * Returns whether a name is certainly too long for a topic. This check counts characters instead of bytes. It is
     * cheaper than {@link #checkTopic}, but misses some long names with non-ASCII characters.
     */
    public boolean exceedsTopicLength(String name) {
        return name.length() > topicMax;
    }

    public Optional<Phrase> checkBroker(String name) {
        return name.isBlank() ? BLANK : checkName(name, brokerMax, "brokerNameMax");
    }

    /** Checks the name of a cluster. It can be empty, for example if a variable in a template was not set. */
    public Optional<Phrase> checkCluster(String name) {
        return strict && name.isBlank() ? BLANK : checkName(name, clusterMax, "clusterNameMax");
    }

    private Optional<Phrase> checkName(String name, int maxBytes, String key) {
        // Characters outside of Latin-1 become '?', which is not standard.
        byte[] latin1 = name.getBytes(StandardCharsets.ISO_8859_1);
        if (name.length() <= maxBytes && isStandardName(latin1, 0, latin1.length)) {
            return Optional.empty();
        }
        Optional<Phrase> reason = checkText(name, maxBytes, key);
        if (reason.isPresent()) {
            return reason;
        }
        if (strict) {
            return Optional.of(Phrase.of("contains a character other than letters, digits and {}", PUNCTUATION));
        }

        warnings.warn(
                log,
                "non-standard name accepted, nameCheck=strict would reject it name={}",
                UntrustedText.sanitizeForLog(name));
        return Optional.empty();
    }

    /** Returns whether a name is not empty and contains only standard characters. */
    private static boolean isStandardName(byte[] text, int start, int end) {
        // A loop over bytes without branches is several times faster than one over characters.
        boolean standard = start < end;
        for (int i = start; i < end; i++) {
            standard &= STANDARD[text[i] & 0xFF];
        }
        return standard;
    }

    private static boolean[] standardCharacters() {
        boolean[] standard = new boolean[256];
        for (int c = 0; c < 128; c++) {
            standard[c] = Character.isLetterOrDigit(c) || PUNCTUATION.indexOf(c) >= 0;
        }
        return standard;
    }

    /** Returns whether a text can be encoded as UTF-8, that is, contains no unpaired surrogate. */
    public static boolean isUnicode(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** Checks the mapping of a static topic. */
    public Optional<Phrase> checkMapping(TopicQueueMappingInfo mapping) {
        boolean numbers = mapping.totalQueues() >= 0
                && mapping.totalQueues() <= QUEUES_MAX
                && mapping.currIdMap().entrySet().stream().allMatch(id -> id.getKey() >= 0 && id.getValue() >= 0);
        if (!numbers) {
            return Optional.of(Phrase.of("contains a number out of range"));
        }
        return checkTopic(mapping.topic()).or(() -> checkText(mapping.scope()));
    }

    /** Checks a text without a configurable limit, such as a zone name. */
    public Optional<Phrase> checkText(String text) {
        return checkText(text, TEXT_MAX, "");
    }

    /**
     * Returns a name or an address for a report. A valid text stays unchanged, so that it matches the route tables. Any
     * other text is escaped and truncated.
     */
    public static String sanitizeIfInvalid(String text) {
        boolean valid =
                text.length() <= TEXT_MAX && checkText(text, TEXT_MAX, "").isEmpty();
        return valid ? text : UntrustedText.sanitizeForLog(text);
    }

    /**
     * Checks the length and the characters of a text.
     *
     * @param limit the setting that limits the size, or an empty string
     */
    private static Optional<Phrase> checkText(String text, int maxBytes, String limit) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isForbiddenControl(c)) {
                return Optional.of(Phrase.of("contains a control character ({})", "U+%04X".formatted((int) c)));
            }
            if (Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
            } else if (Character.isSurrogate(c)) {
                return Optional.of(Phrase.of("contains an unpaired surrogate"));
            }
        }
        return Utf8.isLonger(text, maxBytes)
                ? Optional.of(
                        limit.isEmpty()
                                ? Phrase.of("has more than {} bytes", maxBytes)
                                : Phrase.of("has more than {} bytes ({})", maxBytes, limit))
                : Optional.empty();
    }

    /** Returns whether a character is a control character that no name, address or other text of a broker may contain. */
    public static boolean isForbiddenControl(int c) {
        return (c < ' ' && c != '\t' && c != '\r') || c == 0x7F;
    }

    /**
     * Checks that an address ends in {@code :PORT}. The host can be any text: a slave replicates even if nobody can
     * connect to it, but only while it can register.
     */
    public Optional<Phrase> checkAddress(String address) {
        return checkText(address, addressMax, "addressMax").or(() -> {
            Matcher digits = PORT.matcher(address).region(Math.max(0, address.lastIndexOf(':')), address.length());
            int port = digits.matches() ? Integer.parseInt(digits.group(1)) : 0;
            return port >= 1 && port <= 65535
                    ? Optional.empty()
                    : Optional.of(Phrase.of("is not host:port (expected: a port of 1..65535 at the end)"));
        });
    }

    /** Checks the numbers of queues and the system flags of a topic on one broker. Every permission is valid. */
    public Optional<Phrase> checkQueues(int readQueueNums, int writeQueueNums, int topicSysFlag) {
        if (readQueueNums < 0 || readQueueNums > QUEUES_MAX) {
            return Optional.of(Phrase.of("{} is out of range 0..{}", "readQueueNums", QUEUES_MAX));
        }
        if (writeQueueNums < 0 || writeQueueNums > QUEUES_MAX) {
            return Optional.of(Phrase.of("{} is out of range 0..{}", "writeQueueNums", QUEUES_MAX));
        }
        return topicSysFlag == TopicJson.OUT_OF_RANGE
                ? Optional.of(Phrase.of("perm or topicSysFlag exceeds 32 bits"))
                : Optional.empty();
    }
}

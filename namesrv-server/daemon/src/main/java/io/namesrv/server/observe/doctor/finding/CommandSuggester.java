package io.namesrv.server.observe.doctor.finding;

import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicSysFlag;
import io.namesrv.server.process.ShellQuoting;
import io.namesrv.server.protocol.NameEscapes;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds {@code mqadmin} and {@code mqnamesrv} commands that are safe to paste into a shell. Peers choose the names in a command, and
 * wrapper scripts can split arguments again. Quoting alone is therefore not enough: no command is built if a value
 * contains unusual characters or looks like an option.
 *
 * @param ownAddress the address of this name server
 * @param allAddresses the addresses of all known name servers, separated by {@code ;}
 * @param served whether {@code allAddresses} is the list for brokers and clients, and so is valid on other machines
 * @param complete whether the settings name the name servers; otherwise there can be more than this one
 * @param tls whether this server accepts only TLS
 */
public record CommandSuggester(String ownAddress, String allAddresses, boolean served, boolean complete, boolean tls) {

    /** Makes the shell reject the command, instead of changing only one of several servers. */
    private static final String UNKNOWN_SERVERS = "\"${NAMESRV_ADDR:?set it to all name servers}\"";

    private static final Pattern SAFE_IN_QUOTES = Pattern.compile("(?!-)[\\p{L}\\w.,/=+:%|;\\[\\]-]+");

    /** Also allows what a remark in the file of a broker adds to a name. */
    private static final Pattern SAFE_NAME =
            Pattern.compile("(?!-|\\s*$)[\\p{L}\\w.,/=+:%|;\\[\\] \\t\\r#\\x80-\\xFF-]+");

    /** Starts an {@code mqadmin} command for all known name servers. */
    public Command command(Suggestion kind) {
        return addServers(start(kind), kind);
    }

    private Command start(Suggestion kind) {
        return new Command((tls ? "JAVA_OPT=\"$JAVA_OPT -Dtls.enable=true\" " : "") + kind.program, true);
    }

    private Command addServers(Command command, Suggestion kind) {
        return kind.needsAllServers && !complete
                ? command.append("-n " + UNKNOWN_SERVERS)
                : command.with("-n", allAddresses);
    }

    /** Returns the command that changes a setting of some name servers. */
    public List<String> updateSetting(Suggestion kind, String servers, String key, String value) {
        return start(kind).with("-n", servers).with("-k", key).with("-v", value).ifSafe();
    }

    /** Returns the command that puts a key/value setting at all name servers, or deletes it if the value is null. */
    public List<String> updateKey(String namespace, String key, @Nullable String value) {
        Command command = command(value == null ? Suggestion.DELETE_KEY : Suggestion.PUT_KEY)
                .with("-s", namespace)
                .with("-k", key);
        return (value == null ? command : command.with("-v", value)).ifSafe();
    }

    /** Returns the command that changes a setting of a broker. */
    public List<String> updateBroker(Suggestion kind, String address, String key, Object value) {
        return command(kind)
                .with("-b", address)
                .with("-k", key)
                .with("-v", value)
                .ifSafe();
    }

    /** Starts a command that creates or changes a topic. The caller adds the cluster or the broker. */
    public Command updateTopic(String topic, QueueData queues) {
        Command command = command(Suggestion.UPDATE_TOPIC)
                .with("-t", topic)
                .with("-r", queues.readQueueNums())
                .with("-w", queues.writeQueueNums())
                .with("-p", queues.perm());
        // updateTopic clears the flags that it does not get.
        command = TopicSysFlag.isUnit(queues.topicSysFlag()) ? command.with("-u", true) : command;
        return TopicSysFlag.hasUnitSub(queues.topicSysFlag()) ? command.with("-s", true) : command;
    }

    /** Returns the command that creates or changes a topic on the broker at an address, if it is safe. */
    public List<String> updateTopic(String topic, QueueData queues, String address) {
        return updateTopic(topic, queues).with("-b", address).ifSafe();
    }

    /** Returns the command for {@code DRAIN} or {@code UNDO_DRAIN}. */
    public List<String> drain(Suggestion kind, String... groups) {
        Command command = new Command(kind.program, true);
        for (String group : groups) {
            command = command.withName(group);
        }
        return finishDrain(command, kind);
    }

    /** Returns the command that drains the groups whose master is in a zone; empty for an empty name. */
    public List<String> drainZone(String zone) {
        return finishDrain(
                new Command(Suggestion.DRAIN.program, true).append("--zone").withName(zone), Suggestion.DRAIN);
    }

    private List<String> finishDrain(Command selection, Suggestion kind) {
        Command command = addServers(selection, kind);
        command = tls ? command.append("--tls") : command;
        return (kind == Suggestion.UNDO_DRAIN ? command.append("--undo") : command).ifSafe();
    }

    public record Command(String line, boolean safe) {
        public Command with(String option, Object value) {
            return append(option).with(value.toString());
        }

        private Command with(String value) {
            return new Command(
                    line + " " + ShellQuoting.quote(value),
                    safe && SAFE_IN_QUOTES.matcher(value).matches());
        }

        /** Adds a name to a command of {@code mqnamesrv}. Unlike {@code mqadmin}, it reads escapes. */
        private Command withName(String name) {
            return new Command(
                    line + " " + ShellQuoting.quote(NameEscapes.escape(name)),
                    safe && SAFE_NAME.matcher(name).matches());
        }

        private Command append(String trusted) {
            return new Command(line + " " + trusted, safe);
        }

        /** Returns a list with the command, or an empty list if a value is not safe. */
        public List<String> ifSafe() {
            return safe ? List.of(line) : List.of();
        }
    }
}

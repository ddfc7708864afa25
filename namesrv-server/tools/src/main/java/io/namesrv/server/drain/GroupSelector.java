package io.namesrv.server.drain;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.MasterAddress;
import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.SpellingSuggestion;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.peer.compare.Difference;
import io.namesrv.server.peer.compare.ServerInventories;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the broker groups that the arguments of a drain name. Throws {@link IllegalArgumentException} for a mistake. */
final class GroupSelector {
    /** The separators of lists, typographic dashes, and quotes. */
    private static final Pattern PASTED_CHARACTER =
            Pattern.compile("[,;\\uFF0C\\uFF1B\\u3001\\u2010-\\u2015\\u2212\"'\\p{Pi}\\p{Pf}]");

    private final List<BrokerData> groups;

    GroupSelector(ServerInventories inventories) {
        this.groups = inventories.clusters().values().stream()
                .flatMap(clusters -> clusters.brokerAddrTable().values().stream())
                .toList();
    }

    boolean isListed(String name) {
        return groups.stream().anyMatch(group -> group.brokerName().equals(name));
    }

    /** Suggests the group that an unknown name probably means. Lists the groups if none or several are similar. */
    String hint(String typed) {
        TruncatedNames similar = namesOf(groups.stream().filter(group -> resembles(typed, group)));
        if (similar.total() == 1) {
            return " (did you mean " + similar.examples() + "?)";
        }
        return groups.isEmpty()
                ? " (no broker is registered)"
                : " (broker groups: " + namesOf(groups.stream()).examples() + ")";
    }

    /** Returns whether a text is a misspelt name of the group, or names one of its slaves. */
    private static boolean resembles(String typed, BrokerData group) {
        return typed.startsWith(group.brokerName() + "/")
                || group.brokerAddrs().containsValue(typed)
                || SpellingSuggestion.amongGroups(List.of(group.brokerName()), typed)
                        .isPresent();
    }

    private static TruncatedNames namesOf(Stream<BrokerData> groups) {
        return TruncatedNames.of(
                groups.map(BrokerData::brokerName).distinct().map(UntrustedText::sanitizeForLog),
                Difference.MAX_EXAMPLES);
    }

    /**
     * Splits a list of names. A text that is itself the name of a group stays whole.
     *
     * @param unlisted the names of groups that no server lists: lost groups, and sticky drains, which can store any text
     */
    List<String> split(String typed, Set<String> unlisted) {
        if (isListed(typed) || unlisted.contains(typed) || UserText.split(typed).isEmpty()) {
            return List.of(typed);
        }
        List<String> words = UserText.splitWords(typed);
        return words.stream().allMatch(word -> isListed(word) || unlisted.contains(word))
                ? words
                : UserText.split(typed);
    }

    /**
     * Returns the group that a typed text names: as it is registered, without blanks, or by its master.
     *
     * <p>Rejects a text that names no group and looks pasted, because a sticky drain would store it. An undo accepts
     * every name, so that it can remove such a drain.
     *
     * @param unlisted as for {@link #split}
     */
    String groupOf(String typed, Set<String> unlisted, boolean undo) {
        if (isListed(typed)) {
            return typed;
        }
        String text = UserText.strip(typed);
        Optional<String> known = groups.stream()
                .filter(group -> text.equals(group.brokerName() + "/" + MasterAddress.ID)
                        || text.equals(group.brokerAddrs().get(MasterAddress.ID)))
                .map(BrokerData::brokerName)
                .findFirst();
        if (known.isEmpty() && unlisted.contains(typed)) {
            return typed;
        }
        Matcher pasted = PASTED_CHARACTER.matcher(text);
        if (known.isEmpty() && !undo && pasted.find()) {
            throw new IllegalArgumentException("no name server lists a broker " + UntrustedText.sanitizeForLog(text)
                    + ", which contains the character " + pasted.group()
                    + " (expected: names of broker groups, without quotes or typographic dashes)");
        }
        return known.orElse(text);
    }
}

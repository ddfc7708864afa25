package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * An address list as people type it: on several lines, with comments, and with networks that are commented out.
 *
 * @param intended the networks that are not commented out, separated by commas. If there are none, the lines must be rejected.
 */
public record TypedAddressList(List<String> lines, String intended) {
    private static final List<String> NETWORKS =
            List.of("10.0.0.0/28", "192.168.7.9", "fd00::/8", "2001:db8:0:0:0:0:0:1", "172.16.0.0/12");

    public static TypedAddressList random(Random random) {
        List<String> networks = new ArrayList<>(NETWORKS);
        Collections.shuffle(networks, random);
        String separator = pick(random, ",", ", ", ";", " ", "\uFF0C");
        String comment = pick(random, "#", "# ", "#  ", "// ", "\uFF03");
        List<String> lines = new ArrayList<>();
        List<String> intended = new ArrayList<>();
        for (int index = random.nextInt(4); index >= 0; index--) {
            if (random.nextInt(5) == 0) {
                lines.add(comment + "second floor");
            }
            String line = networks.get(index) + (index > 0 ? separator : "");
            if (random.nextInt(4) == 0) {
                lines.add(comment + line);
            } else {
                lines.add(random.nextInt(5) == 0 ? line + " " + comment + "office" : line);
                intended.add(networks.get(index));
            }
        }
        return new TypedAddressList(lines, String.join(",", intended));
    }

    /** Returns an entry of a properties file. Some backslashes are missing, or are followed by a blank. */
    String asProperty(String key, Random random) {
        StringBuilder text = new StringBuilder(key + pick(random, "=", " = ", ": ", " "));
        String lineEnd = pick(random, "\n", "\r\n") + pick(random, "", "  ", "\t");
        for (int index = 0; index < lines.size(); index++) {
            if (index > 0 || random.nextBoolean()) {
                // Without backslashes, a list that is all commented out is an empty list above ordinary comments.
                boolean isBroken = !intended.isEmpty() && random.nextInt(6) == 0;
                text.append(isBroken ? pick(random, "", "\\ ", "\\\n") : pick(random, "\\", " \\"))
                        .append(lineEnd);
            }
            text.append(lines.get(index));
        }
        return text.toString();
    }

    /** Returns the value of a variable, as the blocks of YAML produce it. */
    String asVariable(Random random) {
        return String.join(pick(random, "\n", " "), lines) + pick(random, "", "\n");
    }

    /** Returns Helm values with a block, a quoted text or a list. */
    public String asHelmValues(String key, Random random) {
        String indent = "\n    ";
        String value = switch (random.nextInt(4)) {
            case 0 -> "'" + String.join(indent, lines) + "'";
            case 1 -> lines.stream().map(line -> indent + "- '" + line + "'").collect(Collectors.joining());
            default -> pick(random, "|", "|-", ">", ">-") + indent + String.join(indent, lines);
        };
        return "settings:\n  " + key + ": " + value + "\n";
    }

    /** Asserts that the loader reads the intended list, or rejects it and names the place. Returns whether it reads it. */
    public boolean assertReadOrRejected(ConfigLoader loader, Path file, String typed) {
        try {
            String actual = loader.load(file).config().text(ConfigKeys.ADMIN_ALLOW_CIDRS);
            assertThat(actual).as("%s", typed).isNotEmpty().isEqualTo(intended);
            return true;
        } catch (ConfigException e) {
            assertThat(e.getMessage()).as("%s", typed).containsAnyOf(file + ":", "NAMESRV_CONF_ADMIN_ALLOW_CIDRS");
            return false;
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

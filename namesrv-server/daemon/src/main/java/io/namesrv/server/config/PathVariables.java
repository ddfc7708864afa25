package io.namesrv.server.config;

import io.namesrv.remoting.UserText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces {@code ~} and variables such as {@code ${user.home}} and {@code $HOME} in the paths of settings. */
final class PathVariables {
    private static final String USER_HOME = "user.home";
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{([^{}]*)}|\\$([A-Za-z_][A-Za-z0-9_]*|\\([^()]*\\))|%([A-Za-z_][A-Za-z0-9_]*)%");
    private static final Pattern HOME = Pattern.compile("^~(?=$|[/\\\\])");

    private final Map<String, String> values;

    /** Creates an object with the environment variables, the system properties and the home of the user. */
    PathVariables(Map<String, String> systemProperties, Map<String, String> environment) {
        values = new HashMap<>(systemProperties);
        values.putAll(environment);
        values.putIfAbsent("HOME", systemProperties.getOrDefault(USER_HOME, ""));
    }

    String userHome() {
        return values.getOrDefault(USER_HOME, "");
    }

    /** Adds the installation directory, which other paths can contain. */
    void setRocketmqHome(String home) {
        values.put(ConfigKeys.ROCKETMQ_HOME.name(), home);
        values.putIfAbsent(ConfigLoader.HOME_VARIABLE, home);
    }

    /**
     * Returns the path without variables.
     *
     * @throws ConfigException if the path cannot be used as written; the message is only the reason
     */
    String resolve(String path) throws ConfigException {
        String home = Matcher.quoteReplacement(userHome());
        Matcher variable = VARIABLE.matcher(HOME.matcher(path).replaceFirst(home));
        StringBuilder resolved = new StringBuilder();
        while (variable.find()) {
            variable.appendReplacement(resolved, Matcher.quoteReplacement(value(variable)));
        }
        variable.appendTail(resolved);
        if (resolved.indexOf("~") == 0) {
            throw new ConfigException("~ stands only for your own home directory; write the full path");
        }
        checkCharacters(resolved.toString());
        return resolved.toString();
    }

    private String value(Matcher variable) throws ConfigException {
        for (int group = 1; group <= variable.groupCount(); group++) {
            String name = variable.group(group);
            String value = name == null ? "" : UserText.strip(values.getOrDefault(name, ""));
            if (!value.isEmpty()) {
                return value;
            }
        }
        throw new ConfigException("the variable " + variable.group() + " is not set; write the full path");
    }

    private static void checkCharacters(String path) throws ConfigException {
        try {
            Path ignored = Path.of(path);
        } catch (InvalidPathException e) {
            if (path.chars().anyMatch(c -> c > '~')) {
                throw new ConfigException(
                        "the locale of this process does not allow these characters in file names; set LC_ALL=C.UTF-8",
                        e);
            }
        }
    }
}

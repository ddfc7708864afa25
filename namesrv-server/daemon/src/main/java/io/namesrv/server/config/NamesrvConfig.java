package io.namesrv.server.config;

import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.kv.KVConfigManager;
import io.netty.channel.WriteBufferWaterMark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values of all settings, with their sources. Immutable; {@link DynamicConfig} has the current values of the
 * settings that can change at run time.
 */
public final class NamesrvConfig {
    static final String ACCOUNTS_FILE = "conf/namesrv_acl.yml";

    private static final WriteBufferWaterMark DEFAULT_WATER_MARK = new WriteBufferWaterMark(256 << 10, 1 << 20);

    private final SortedMap<String, ConfigValue<?>> settings;
    private final SortedMap<String, String> unknown;

    /** The converted values, by {@link ConfigKey#index}. */
    private final Object[] values;

    /**
     * Creates an object with the given settings.
     *
     * @param settings a value for each declared setting, by name
     * @param unknown the unknown keys of the properties file with their unparsed values
     */
    NamesrvConfig(Map<String, ConfigValue<?>> settings, Map<String, String> unknown) {
        this.settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        this.unknown = Collections.unmodifiableSortedMap(new TreeMap<>(unknown));
        int lastIndex = ConfigKeys.ALL.stream().mapToInt(ConfigKey::index).max().orElseThrow();
        this.values = new Object[lastIndex + 1];
        for (ConfigValue<?> setting : settings.values()) {
            values[setting.key().index()] = setting.value();
        }
    }

    /** Returns the value of a setting. This is an array read, so it is suitable for each request. */
    @SuppressWarnings("unchecked") // the type of the key has converted the value
    public <T> T get(ConfigKey<T> key) {
        return (T) values[key.index()];
    }

    /** Returns whether the operator has set the value, even if it equals the default. */
    public boolean isSet(ConfigKey<?> key) {
        return source(key).kind() != ConfigSource.Kind.DEFAULT;
    }

    /** Returns the accounts file; empty if no authentication is required. */
    public Optional<Path> accountsFile() {
        Path defaultFile = get(ConfigKeys.ROCKETMQ_HOME).resolve(ACCOUNTS_FILE);
        return get(ConfigKeys.ACL_ENABLE)
                ? Optional.of(get(ConfigKeys.ACL_FILE).orElse(defaultFile))
                : Optional.empty();
    }

    /** Returns how long a stopping server keeps its port open; zero if it stops immediately. */
    public Duration shutdownWait() {
        return get(ConfigKeys.ENABLE_SHUTDOWN_GRACEFULLY) ? get(ConfigKeys.SHUTDOWN_WAIT_TIME_SECONDS) : Duration.ZERO;
    }

    /** Returns the numbers of unsent bytes at which the server stops and resumes reading from a connection. */
    public WriteBufferWaterMark writeBufferWaterMark() {
        int low = get(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK);
        int high = get(ConfigKeys.WRITE_BUFFER_HIGH_WATER_MARK);
        return low > 0 && high > 0 ? new WriteBufferWaterMark(low, high) : DEFAULT_WATER_MARK;
    }

    public RouteTableLimits routeTableLimits() {
        return new RouteTableLimits(
                get(LimitKeys.TOPICS_MAX),
                get(LimitKeys.TOPICS_PER_BROKER_MAX),
                get(LimitKeys.BROKERS_MAX),
                get(LimitKeys.BROKERS_PER_GROUP_MAX),
                get(LimitKeys.BROKERS_PER_CHANNEL_MAX),
                get(LimitKeys.CLUSTERS_MAX),
                get(LimitKeys.ROUTE_TABLES_MAX));
    }

    public KVConfigManager.Limits kvLimits() {
        return new KVConfigManager.Limits(
                get(LimitKeys.KV_NAMESPACES_MAX),
                get(LimitKeys.KV_KEYS_MAX),
                get(LimitKeys.KV_NAMESPACE_MAX),
                get(LimitKeys.KV_TOTAL_MAX));
    }

    /** Returns the value of a setting in the normalized form in which it is written to a file. */
    String text(ConfigKey<?> key) {
        return setting(key.name()).text();
    }

    ConfigSource source(ConfigKey<?> key) {
        return setting(key.name()).source();
    }

    ConfigValue<?> setting(String name) {
        ConfigValue<?> setting = settings.get(name);
        if (setting == null) {
            throw new IllegalArgumentException("unknown setting: " + name);
        }
        return setting;
    }

    SortedMap<String, ConfigValue<?>> settings() {
        return settings;
    }

    /** Returns the unknown keys of the properties file with their values. */
    SortedMap<String, String> unknown() {
        return unknown;
    }

    /** Returns a copy in which {@code changes} replace the previous values. */
    NamesrvConfig with(Map<String, ConfigValue<?>> changes) {
        Map<String, ConfigValue<?>> changed = new HashMap<>(settings);
        changed.putAll(changes);
        return new NamesrvConfig(changed, unknown);
    }
}

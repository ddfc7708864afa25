package io.namesrv.server.wiring;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.DataFileLock;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.process.HostName;
import io.namesrv.server.route.kv.KVConfigFile;
import io.namesrv.server.route.kv.KeyTimesFile;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import io.namesrv.server.route.snapshot.SnapshotOwnership;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The route tables and the key/value settings, with the components that persist them.
 *
 * @param keyTimes when the key/value settings changed
 * @param dataFileLock the lock on the file of the key/value settings
 * @param fileWriter the single thread that writes settings and key/value settings
 */
public record PersistentState(
        RouteInfoManager routes,
        RouteSnapshotManager snapshots,
        KVConfigManager kvConfig,
        KeyTimesFile keyTimes,
        DataFileLock dataFileLock,
        ExecutorService fileWriter) {
    private static final Logger log = LoggerFactory.getLogger(PersistentState.class);

    /**
     * Locks the data files and reads the key/value settings. The route snapshot is read later, when the server starts.
     *
     * @param lifecycle releases the locks when it is closed. The caller must close it even if this method fails.
     * @throws IOException if the key/value settings exist but cannot be read
     */
    public static PersistentState open(ServerContext context, Lifecycle lifecycle) throws IOException {
        NamesrvConfig config = context.config();
        RouteInfoManager routes = new RouteInfoManager(
                context.clock(), config.routeTableLimits(), config.get(ConfigKeys.BROKER_IDENTITY));
        DataFileLock dataFileLock = DataFileLock.tryLock(
                config.get(ConfigKeys.KV_CONFIG_PATH),
                "kvConfigPath",
                Phrase.of("settings and key/value settings cannot be changed"));
        lifecycle.add("data file lock", dataFileLock);
        lifecycle.add("settings file lock", context.dynamicConfig());
        SnapshotOwnership ownership = lockSnapshot(config);
        RouteSnapshotManager snapshots = snapshots(context, routes, ownership);
        lifecycle.add("route snapshot lock", snapshots.lock());
        List<DataFileLock> locks = List.of(dataFileLock, snapshots.lock());
        DataFileLock.warn(locks);
        if (locks.stream().anyMatch(lock -> lock.whyReadOnly().isPresent()) && !ownership.isLockedByPredecessor()) {
            context.dynamicConfig().markAsSecondServer();
        }
        ExecutorService fileWriter = Executors.newSingleThreadExecutor(new DefaultThreadFactory("namesrv-files", true));
        new AtomicFile(config.get(ConfigKeys.CONFIG_STORE_PATH)).completePendingWrite();
        KVConfigFile file = new KVConfigFile(config.get(ConfigKeys.KV_CONFIG_PATH), dataFileLock);
        Map<String, Map<String, String>> configTable = file.load();
        KVConfigManager kvConfig = new KVConfigManager(configTable, file, fileWriter, config.kvLimits());
        KeyTimesFile keyTimes = new KeyTimesFile(file, context.clocks());
        lifecycle.add("key times", keyTimes::followSystemClock);
        kvConfig.addListener(keyTimes);
        KVConfigManager.exceededLimits(configTable, config.kvLimits())
                .forEach(limit -> log.warn(
                        "key/value settings exceed a limit, new values are rejected file={} limit={} max={}",
                        config.get(ConfigKeys.KV_CONFIG_PATH),
                        limit.key(),
                        limit.max()));
        return new PersistentState(routes, snapshots, kvConfig, keyTimes, dataFileLock, fileWriter);
    }

    private static SnapshotOwnership lockSnapshot(NamesrvConfig config) {
        Path directory = config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR);
        DataFileLock lock = config.get(ConfigKeys.ROUTE_SNAPSHOT_ENABLE)
                ? DataFileLock.tryLock(
                        directory.resolve("routes"),
                        "routeSnapshotDir",
                        Phrase.of("route snapshots are neither read nor written"))
                : DataFileLock.none();
        // Machines and containers that share a volume can differ only in their host name.
        String server = HostName.find().orElse("") + "/" + config.get(ConfigKeys.BIND_ADDRESS) + ":"
                + config.get(ConfigKeys.LISTEN_PORT);
        return new SnapshotOwnership(directory, server, lock);
    }

    private static RouteSnapshotManager snapshots(
            ServerContext context, RouteInfoManager routes, SnapshotOwnership ownership) {
        NamesrvConfig config = context.config();
        RouteSnapshotManager.Settings settings = new RouteSnapshotManager.Settings(
                config.get(ConfigKeys.ROUTE_SNAPSHOT_ENABLE),
                config.get(ConfigKeys.ROUTE_SNAPSHOT_DIR),
                config.get(ConfigKeys.ROUTE_SNAPSHOT_FULL_INTERVAL_MINUTES),
                config.get(ConfigKeys.ROUTE_SNAPSHOT_CHANGE_THRESHOLD),
                config.get(ConfigKeys.ROUTE_SNAPSHOT_MAX_AGE_MINUTES));
        return new RouteSnapshotManager(
                settings, routes, ownership, context.clocks(), BuildInfo.describe(), context.eventLog());
    }
}

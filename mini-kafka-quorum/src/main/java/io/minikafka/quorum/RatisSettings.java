package io.minikafka.quorum;

import java.nio.file.Path;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;

/** All settings that differ from the defaults of Ratis, with the reasons. */
final class RatisSettings {
    /** The longest entry. Ratis has a buffer of this size in memory. */
    static final int MAX_ENTRY_BYTES = 4 << 20;

    static final String HOST = "127.0.0.1";

    private static final String[][] TABLE = {
        // Only the relay has to know the port. If it could not be bound, Ratis would end the process.
        {GrpcConfigKeys.Server.HOST_KEY, HOST},
        {GrpcConfigKeys.Server.PORT_KEY, "0"},

        // A dead controller is noticed earlier (QuorumLog.requestElection). These are for frozen ones, and busy
        // machines need them.
        {RaftServerConfigKeys.Rpc.TIMEOUT_MIN_KEY, "1s"},
        {RaftServerConfigKeys.Rpc.TIMEOUT_MAX_KEY, "2s"},
        {RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MIN_KEY, "300ms"},
        {RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MAX_KEY, "600ms"},
        {RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_KEY, "2s"},

        // A controller without a majority has to notice that before its entries wait for long. The default is 10 s.
        {RaftServerConfigKeys.LeaderElection.LEADER_STEP_DOWN_WAIT_TIME_KEY, "1s"},

        // After a longer pause of the process, Ratis would close for good. The default is 60 s. That cannot be
        // turned off, so this is a century, which still fits a long as nanoseconds.
        {RaftServerConfigKeys.CLOSE_THRESHOLD_KEY, "36500d"},

        // "pause,times": how often a voter is looked for that has ended. By default that is soon only every 5 s, and
        // the voter
        // waits for that when it starts again.
        {RaftServerConfigKeys.Log.Appender.RETRY_POLICY_KEY, "1ms,10, 100ms,1000, 500ms,1000000000"},

        // A new voter that starts slowly should not have to be added again. The default is 6 s.
        {RaftServerConfigKeys.STAGING_TIMEOUT_KEY, "30s"},

        // The controller uses a whole processor for each voter that is away, unless it counts as slow. The default is
        // 60 s.
        {RaftServerConfigKeys.Rpc.SLOWNESS_TIMEOUT_KEY, "100ms"},

        // The defaults take no snapshots, and keep all of them and the whole log.
        // A long log costs heap and slows a start. A voter that has missed more entries gets a snapshot.
        {RaftServerConfigKeys.Snapshot.AUTO_TRIGGER_ENABLED_KEY, "true"},
        {RaftServerConfigKeys.Snapshot.AUTO_TRIGGER_THRESHOLD_KEY, "200"},
        {RaftServerConfigKeys.Snapshot.CREATION_GAP_KEY, "1"},
        {RaftServerConfigKeys.Snapshot.RETENTION_FILE_NUM_KEY, "2"},
        {RaftServerConfigKeys.Log.PURGE_UPTO_SNAPSHOT_INDEX_KEY, "true"},
        // So the log also continues the older snapshot, in case the newer one is damaged.
        {RaftServerConfigKeys.Log.PURGE_PRESERVATION_LOG_NUM_KEY, "500"},
        // The default of 1,024 would skip most purges.
        {RaftServerConfigKeys.Log.PURGE_GAP_KEY, "1"},
        // Each part of a snapshot has to arrive within 3 s, also over a slow link. The default is 16 MB.
        {RaftServerConfigKeys.Log.Appender.SNAPSHOT_CHUNK_SIZE_MAX_KEY, "128KB"},

        // Files and buffers for small entries. The defaults are 32 MB, 4 MB and 8 MB.
        {RaftServerConfigKeys.Log.SEGMENT_SIZE_MAX_KEY, "64KB"},
        {RaftServerConfigKeys.Log.PREALLOCATED_SIZE_KEY, "64KB"},
        {RaftServerConfigKeys.Log.WRITE_BUFFER_SIZE_KEY, String.valueOf(MAX_ENTRY_BYTES + (64 << 10))},
        {RaftServerConfigKeys.Log.Appender.BUFFER_BYTE_LIMIT_KEY, String.valueOf(MAX_ENTRY_BYTES + (32 << 10))},

        // Heartbeats share the connection of the entries. With one of their own, they would keep a controller in office
        // whose entries do not arrive, and the other connection would lie idle.
        {GrpcConfigKeys.Server.HEARTBEAT_CHANNEL_KEY, "false"},

        // A probe waits behind no more bytes than these, so it is in time while a slow link makes progress.
        // The default is 1 MB.
        {GrpcConfigKeys.FLOW_CONTROL_WINDOW_KEY, "128KB"},

        // One small connection to each voter needs no more threads.
        {GrpcConfigKeys.Server.BOSS_GROUP_SIZE_KEY, "1"},
        {GrpcConfigKeys.Server.WORKER_GROUP_SIZE_KEY, "1"},
        {GrpcConfigKeys.Client.WORKER_GROUP_SIZE_KEY, "1"},
    };

    private RatisSettings() {}

    /** @param folder of the log. The default is in {@code /tmp}. */
    static RaftProperties in(Path folder) {
        RaftProperties properties = new RaftProperties();
        properties.set(RaftServerConfigKeys.STORAGE_DIR_KEY, folder.toString());
        properties.set(
                RaftServerConfigKeys.REMOVED_GROUPS_DIR_KEY,
                folder.resolve("removed").toString());
        for (String[] row : TABLE) {
            properties.set(row[0], row[1]);
        }
        return properties;
    }

    /** The first election does not wait for a controller that may run already: there is none. */
    static RaftProperties ofFounder(Path folder) {
        RaftProperties properties = in(folder);
        properties.set(RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MIN_KEY, "1ms");
        properties.set(RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MAX_KEY, "2ms");
        return properties;
    }
}

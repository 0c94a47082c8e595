package io.millrace.cluster.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.MultiMapConfig;
import java.util.List;

/** The Hazelcast settings that this package relies on, regardless of the discovery mechanism. Stateless. */
final class HazelcastTuning {
    private static final int SMALL_CP = 3;
    private static final int LARGE_CP = 5;
    private static final String CP = "-cp";
    private static final int AUTO_REMOVAL_SECONDS = 300;

    /**
     * Disables CP leader rebalancing, which is pointless with a single register and can wedge it. A leadership transfer
     * to a member that is being removed hits a Hazelcast bug, after which the Raft leader never accepts writes again.
     */
    private static final String NEVER_SECONDS = "315360000";

    /**
     * The timeout for leaving the CP subsystem gracefully. With a majority this takes under a second, but in a full
     * cluster shutdown the last brokers would wait for a majority that never returns.
     */
    private static final String LEAVE_SECONDS = "5";

    /**
     * The number of refused reconnects, 100 ms apart, after which a member that dropped its connection is declared
     * dead. This detects a killed process. A frozen or partitioned one drops no connection and is detected by missing
     * heartbeats.
     */
    private static final String CONNECTION_FAULTS = "2";

    /** The maximum backoff between attempts to reach the register's leader during a leader change. */
    private static final String RETRY_BACKOFF_MS = "50";

    /**
     * The minimum interval at which a CP follower checks its leader; Hazelcast adds up to one second of jitter. It
     * determines how soon an election starts after the leader leaves the cluster.
     */
    private static final int ELECTION_MS = 100;

    private HazelcastTuning() {}

    /** Returns the number of CP members that hold the head register. Hazelcast requires at least three. */
    static int cpMemberCount(List<String> seeds) {
        return seeds.size() >= LARGE_CP ? LARGE_CP : SMALL_CP;
    }

    /**
     * Returns the Hazelcast cluster name, which keeps brokers with different CP member counts from joining each other.
     * See {@link ClusterNameInterceptor} for brokers without a register.
     */
    static String clusterName(String name, List<String> seeds) {
        return name + CP + cpMemberCount(seeds);
    }

    /** Returns the name that was passed to {@link #clusterName}. */
    static String withoutCpMemberCount(String clusterName) {
        boolean counted = clusterName.endsWith(CP + SMALL_CP) || clusterName.endsWith(CP + LARGE_CP);
        return counted ? clusterName.substring(0, clusterName.length() - CP.length() - 1) : clusterName;
    }

    static void apply(Config config, int cpMemberCount) {
        config.setProperty("hazelcast.logging.type", "slf4j")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.shutdownhook.enabled", "false")
                .setProperty("hazelcast.graceful.shutdown.max.wait", LEAVE_SECONDS)
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.partition.count", "31")
                .setProperty(
                        "hazelcast.wait.seconds.before.join",
                        "0") // no need to batch joins: there is little data to migrate
                .setProperty("hazelcast.connection.monitor.max.faults", CONNECTION_FAULTS)
                .setProperty("hazelcast.invocation.retry.pause.millis", RETRY_BACKOFF_MS)
                .setProperty("hazelcast.heartbeat.failuredetector.type", "deadline")
                .setProperty("hazelcast.heartbeat.interval.seconds", "1")
                .setProperty("hazelcast.max.no.heartbeat.seconds", "5")
                .setProperty("hazelcast.raft.leadership.rebalance.period", NEVER_SECONDS)
                .setProperty("hazelcast.connect.all.wait.seconds", "0") // connections are opened on demand
                .setProperty("hazelcast.merge.first.run.delay.seconds", "5")
                .setProperty("hazelcast.merge.next.run.delay.seconds", "5");
        config.getMetricsConfig().setEnabled(false);
        config.getJetConfig().setEnabled(false);
        config.addMultiMapConfig(new MultiMapConfig("__vertx.subs")
                .setBackupCount(1)
                .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        config.getCPSubsystemConfig()
                .setCPMemberCount(cpMemberCount)
                .setSessionHeartbeatIntervalSeconds(1)
                .setSessionTimeToLiveSeconds(5)
                .setMissingCPMemberAutoRemovalSeconds(AUTO_REMOVAL_SECONDS);
        config.getCPSubsystemConfig()
                .getRaftAlgorithmConfig()
                .setLeaderElectionTimeoutInMillis(ELECTION_MS)
                .setLeaderHeartbeatPeriodInMillis(500)
                .setMaxMissedLeaderHeartbeatCount(3);
    }
}

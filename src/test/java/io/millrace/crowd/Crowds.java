package io.millrace.crowd;

import io.millrace.testkit.FeatureScenarios;
import io.millrace.testkit.InstalledFeatures;
import java.util.LinkedHashMap;
import java.util.Map;

/** Every crowd by name, in a short form for CI and a long form: ten times a large installation, or up to the bound. */
final class Crowds {
    private Crowds() {}

    static Map<String, Crowd> all(boolean longForm) {
        Map<String, Crowd> crowds = new LinkedHashMap<>();
        crowds.put(
                "offsets",
                longForm ? new CommittedOffsets(20_000, 20_000, 50, 0) : new CommittedOffsets(4_000, 4_000, 50, 0));
        crowds.put(
                "wide-offsets",
                longForm ? new CommittedOffsets(1_000, 1_000, 1_000, 0) : new CommittedOffsets(100, 100, 200, 0));
        crowds.put(
                "groups",
                longForm ? new CommittedOffsets(1_000_000, 50_000, 1, 0) : new CommittedOffsets(2_000, 2_000, 1, 0));
        crowds.put(
                "offset-metadata",
                longForm ? new CommittedOffsets(10_000, 100, 50, 4_000) : new CommittedOffsets(20, 20, 50, 4_000));
        crowds.put("members", longForm ? new GroupMembers(100_000, 2_000) : new GroupMembers(400, 400));
        crowds.put(
                "transactional-ids",
                longForm ? new CheckpointIds(5_000_000, Map.of()) : new TransactionalIds(2_000, 2_000));
        FeatureScenarios.of(CrowdLoads.class).forEach(feature -> crowds.putAll(feature.crowds(longForm)));
        crowds.put("aborted-transactions", new AbortedTransactions(longForm ? 5_000 : 100));
        crowds.put("producers", new ShortLivedProducers(longForm ? 25_000 : 1_500));
        crowds.put("busy-partitions", longForm ? new BusyPartitions(5_000, 20) : new BusyPartitions(500, 5));
        crowds.put("topics", longForm ? new ManyTopics(100_000, 5_000, 1) : new ManyTopics(100, 100, 1));
        crowds.put("partitions", longForm ? new ManyTopics(1_000, 50, 100) : new ManyTopics(2, 2, 100));
        crowds.put("acls", longForm ? new ManyAcls(1_000_000, 80_000) : new ManyAcls(5_000, 5_000));
        crowds.put("quotas", longForm ? new ManyQuotas(1_000_000, 50_000) : new ManyQuotas(2_000, 2_000));
        crowds.put("client-ids", new ManyClientIds(longForm ? 500_000 : 2_000));
        crowds.put("client-metrics", new ClientMetrics(longForm ? 20_000 : 300));
        crowds.put("group-configs", longForm ? new GroupConfigs(1_000_000, 50_000) : new GroupConfigs(500, 500));
        if (InstalledFeatures.contains("schemas")) {
            crowds.put("schemas", longForm ? new ManySchemas(100_000, 25_000) : new ManySchemas(300, 300));
        }
        crowds.put("large-requests", new LargeRequests(longForm ? 1_000 : 160, 1_000_000));
        crowds.put("huge-requests", new LargeRequests(longForm ? 64 : 12, 8 << 20));
        crowds.put("stalled-requests", new StalledRequests(longForm ? 1_000 : 60));
        // Before the slow consumers: with their fetch sessions left over, the heap can be too full for a new
        // connection.
        crowds.put("http-headers", new LargeHttpHeaders(longForm ? 3_000 : 400));
        crowds.put("slow-tls-consumers", new SlowConsumers(longForm ? 2_000 : 300, true, 1, 1_000_000));
        if (longForm) {
            crowds.put("slow-wide-tls-consumers", new SlowConsumers(2_000, true, 50, 1_000_000));
        }
        crowds.put("slow-consumers", new SlowConsumers(longForm ? 2_000 : 200, false, longForm ? 1_000 : 100, 10_000));
        crowds.put("unread-metadata", longForm ? new UnreadMetadata(2_000, 5_000) : new UnreadMetadata(50, 200));
        crowds.put("connections", longForm ? new ManyConnections(15_000, 10_000) : new ManyConnections(300, 300));
        crowds.put("slow-http", new SlowHttpClients(longForm ? 2_000 : 24));
        crowds.put("http-bodies", new LargeHttpBodies(longForm ? 1_000 : 12));
        crowds.put("http-consumers", longForm ? new HttpConsumers(50_000, 2_000) : new HttpConsumers(100, 100));
        return crowds;
    }
}

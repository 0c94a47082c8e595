package io.millrace.upgrade;

import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The layout and settings that {@link SampleWriter} and {@link SampleDataIT} share: a node, the node that it mirrors, and a bucket, all in one
 * directory. The settings turn off retention and expiration, so that the content does not depend on the date.
 */
record Sample(Path home) {
    static final String LINK = "east";
    static final String SCHEMA = """
            {"type":"record","name":"Sale","fields":[{"name":"city","type":"string"},{"name":"amount","type":"int"}]}""";

    /** Records of the tiered topic; all but the last one fill a segment each. */
    static final int TIERED_RECORDS = 4;

    /** Producer state expires by record timestamp, after 25 days at most. Records with this timestamp keep it. */
    static final long FAR_FUTURE_MS = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    /** Partitions of the topic whose small writes go through the write-ahead log, and the records in each. */
    static final int BUSY_PARTITIONS = 4;

    static final int BUSY_RECORDS = 100;

    /** The records of the topic {@code states}, oldest first. A backup of the cluster follows each. */
    static final List<String> BACKUP_STATES = List.of("first", "second", "third");

    static final String CENTURY_MS = Long.toString(100L * 365 * 86_400_000);

    static String tieredValue(int offset) {
        return offset + "x".repeat(600_000);
    }

    StoreServer store() throws IOException {
        return new StoreServer(Files.createDirectories(home.resolve("store")));
    }

    /** The source cluster of the mirror link. */
    FatJarNode source() throws IOException {
        return new FatJarNode(Files.createDirectories(home.resolve("source")), withoutExpiration());
    }

    /** The node under test. Its link connects to {@code source}, whatever address the metadata holds. */
    FatJarNode node(String directory, StoreServer store, FatJarNode source) throws IOException {
        return new FatJarNode(Files.createDirectories(home.resolve(directory)), settings(store, source));
    }

    Map<String, String> settings(StoreServer store, FatJarNode source) throws IOException {
        Path links = Files.createDirectories(home.resolve("links"));
        Files.writeString(links.resolve(LINK + ".properties"), "bootstrap.servers=" + source.bootstrap() + "\n");
        Map<String, String> settings = withoutExpiration();
        settings.putAll(StoreServer.settings(store.url()));
        settings.put("mirror.settings.dir", links.toString());
        settings.put("remote.orphan.age.ms", CENTURY_MS);
        return settings;
    }

    /** A node without a bucket or a mirror link. */
    FatJarNode standalone() throws IOException {
        return new FatJarNode(Files.createDirectories(home.resolve("node")), withoutExpiration());
    }

    /** Three brokers without a bucket or a mirror link. */
    FatJarCluster cluster() {
        return new FatJarCluster(home, 3, withoutExpiration());
    }

    private static Map<String, String> withoutExpiration() {
        return new HashMap<>(Map.of(
                "log.retention.ms",
                "-1",
                "log.cleaner.delete.retention.ms",
                CENTURY_MS,
                "offsets.retention.minutes",
                Integer.toString(Integer.MAX_VALUE),
                "transaction.remove.expired.transaction.cleanup.interval.ms",
                CENTURY_MS,
                "log.retention.check.interval.ms",
                "300",
                "deleted.topics.retention.ms",
                CENTURY_MS,
                "http.token.max.lifetime.ms",
                CENTURY_MS,
                "share.coordinator.state.topic.num.partitions",
                "2",
                "offsets.topic.num.partitions",
                "2",
                "transaction.state.log.num.partitions",
                "2"));
    }
}

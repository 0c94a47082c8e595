package io.millrace.common.config.key;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Defines the keys of Kafka's server.properties for internals that work differently in Millrace. The broker accepts
 * them from its file or environment and lists them as Kafka does, but ignores them.
 */
public final class KafkaKeys {
    private static final String NO_EFFECT = "Has no effect in Millrace: ";

    private static final String THREADS = "this work runs on event loops, partition owners and their thread pools";
    private static final String QUORUM =
            "brokers discover each other through the cluster config and form the metadata quorum without"
                    + " separate controllers";
    private static final String REPLICATION = "followers replicate at their own rate, in fixed-size chunks";
    private static final String UNHURRIED = "this work runs on demand, not at a configured interval";
    private static final String METRICS =
            "metrics are exported at /metrics, and Kafka metrics reporters are not supported";
    private static final String ALWAYS_ENABLED = "this feature is always enabled";
    private static final String LIMITS = "this limit is not supported";
    private static final String ONE_ASSIGNOR = "streams groups have a single assignor";

    private static final List<Subsystem> ALL = List.of(
            new Subsystem(THREADS, """
                background.threads INT 10
                group.coordinator.append.linger.ms INT -1
                group.coordinator.background.threads INT 2
                group.coordinator.cached.buffer.max.bytes INT 1048588
                num.io.threads INT 8
                num.replica.alter.log.dirs.threads INT
                num.replica.fetchers INT 1
                queued.max.requests INT 500
                """),
            new Subsystem(QUORUM, """
                broker.heartbeat.interval.ms INT 2000
                broker.session.timeout.ms INT 9000
                controlled.shutdown.enable BOOLEAN true
                controller.listener.names LIST
                controller.quorum.append.linger.ms INT 25
                controller.quorum.auto.join.enable BOOLEAN false
                controller.quorum.bootstrap.servers LIST
                controller.quorum.election.backoff.max.ms INT 1000
                controller.quorum.election.timeout.ms INT 1000
                controller.quorum.fetch.max.bytes INT 1048576
                controller.quorum.fetch.snapshot.max.bytes INT 1048576
                controller.quorum.fetch.timeout.ms INT 2000
                controller.quorum.request.timeout.ms INT 2000
                controller.quorum.retry.backoff.ms INT 20
                controller.quorum.voters LIST
                controller.quota.window.num INT 11
                controller.quota.window.size.seconds INT 1
                controller.socket.timeout.ms INT 30000
                initial.broker.registration.timeout.ms INT 60000
                inter.broker.listener.name STRING
                metadata.log.max.record.bytes.between.snapshots LONG 20971520
                metadata.log.max.snapshot.interval.ms LONG 3600000
                metadata.log.segment.bytes INT 1073741824
                metadata.log.segment.ms LONG 604800000
                metadata.max.idle.interval.ms INT 500
                metadata.max.retention.bytes LONG 104857600
                metadata.max.retention.ms LONG 604800000
                process.roles LIST
                request.timeout.ms INT 30000
                security.inter.broker.protocol STRING PLAINTEXT
                socket.connection.setup.timeout.max.ms LONG 30000
                socket.connection.setup.timeout.ms LONG 10000
                """),
            new Subsystem(REPLICATION, """
                alter.log.dirs.replication.quota.window.num INT 11
                alter.log.dirs.replication.quota.window.size.seconds INT 1
                quota.window.num INT 11
                quota.window.size.seconds INT 1
                replica.fetch.backoff.ms INT 1000
                replica.fetch.max.bytes INT 1048576
                replica.fetch.min.bytes INT 1
                replica.fetch.response.max.bytes INT 10485760
                replica.fetch.wait.max.ms INT 500
                replica.socket.receive.buffer.bytes INT 65536
                replica.socket.timeout.ms INT 30000
                replication.quota.window.num INT 11
                replication.quota.window.size.seconds INT 1
                """),
            new Subsystem(UNHURRIED, """
                add.partitions.to.txn.retry.backoff.max.ms INT 100
                add.partitions.to.txn.retry.backoff.ms INT 20
                delete.records.purgatory.purge.interval.requests INT 1
                fetch.purgatory.purge.interval.requests INT 1000
                log.cleaner.io.buffer.load.factor DOUBLE 0.9
                log.cleaner.io.buffer.size INT 524288
                log.dir.failure.timeout.ms LONG 30000
                log.flush.scheduler.interval.ms LONG 9223372036854775807
                log.flush.start.offset.checkpoint.interval.ms INT 60000
                producer.purgatory.purge.interval.requests INT 1000
                replica.high.watermark.checkpoint.interval.ms LONG 5000
                transaction.abort.timed.out.transaction.cleanup.interval.ms INT 10000
                """),
            new Subsystem(ALWAYS_ENABLED, """
                log.cleaner.enable BOOLEAN true
                transaction.partition.verification.enable BOOLEAN true
                """),
            new Subsystem(METRICS, """
                kafka.metrics.polling.interval.secs INT 10
                kafka.metrics.reporters LIST
                metric.reporters LIST
                metrics.num.samples INT 2
                metrics.recording.level STRING INFO
                metrics.sample.window.ms LONG 30000
                telemetry.max.bytes INT 1048576
                """),
            new Subsystem(LIMITS, """
                log.cleaner.io.max.bytes.per.second DOUBLE 1.7976931348623157E308
                max.connection.creation.rate INT 2147483647
                offsets.topic.compression.codec INT 0
                """),
            new Subsystem(ONE_ASSIGNOR, """
                group.streams.assignors LIST sticky
                """),
            new Subsystem("the broker accepts Kerberos tickets without logging in to the KDC", """
                sasl.kerberos.kinit.cmd STRING /usr/bin/kinit
                sasl.kerberos.min.time.before.relogin LONG 60000
                sasl.kerberos.ticket.renew.jitter DOUBLE 0.05
                sasl.kerberos.ticket.renew.window.factor DOUBLE 0.8
                """));

    /** The keys that are dynamic in Kafka. Updates to them are stored and listed here too. */
    private static final Set<String> DYNAMIC = Set.of(
            "background.threads",
            "group.coordinator.cached.buffer.max.bytes",
            "log.cleaner.io.buffer.load.factor",
            "log.cleaner.io.buffer.size",
            "log.cleaner.io.max.bytes.per.second",
            "num.io.threads",
            "num.replica.fetchers",
            "sasl.kerberos.kinit.cmd",
            "sasl.kerberos.min.time.before.relogin",
            "sasl.kerberos.ticket.renew.jitter",
            "sasl.kerberos.ticket.renew.window.factor",
            "transaction.partition.verification.enable");

    /**
     * The keys of one Kafka subsystem.
     *
     * @param reason a clause that explains why they are ignored
     * @param lines one key per line: name, type, and the default if there is one
     */
    private record Subsystem(String reason, String lines) {
        private Stream<String[]> rows() {
            return lines.lines().map(line -> line.split(" ", -1));
        }

        private ConfigKey key(String[] row) {
            String defaultValue = row.length == 3 ? row[2] : "";
            ConfigKey key = ConfigKey.broker(
                    row[0], ConfigType.valueOf(row[1]), defaultValue, ValueRule.any(), NO_EFFECT + reason + ".");
            ConfigKey listed = row.length == 3 ? key : key.withoutDefault();
            return DYNAMIC.contains(row[0]) ? listed.dynamic() : listed;
        }

        private boolean has(String name) {
            return rows().anyMatch(row -> row[0].equals(name));
        }
    }

    private KafkaKeys() {}

    static List<ConfigKey> all() {
        return ALL.stream()
                .flatMap(machinery -> machinery.rows().map(machinery::key))
                .toList();
    }

    /**
     * Returns a clause that explains why a Kafka broker key is ignored, or empty if Kafka does not have the key either.
     */
    public static Optional<String> reason(String name) {
        return ALL.stream()
                .filter(machinery -> machinery.has(name))
                .map(Subsystem::reason)
                .findFirst()
                .or(() -> UnsupportedKafkaKeys.reason(name));
    }
}

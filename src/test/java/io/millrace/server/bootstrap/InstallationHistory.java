package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** Runs a standalone broker through seeded writes and changes, and copies its files at each {@link Moment}. Immutable once constructed. */
final class InstallationHistory {
    /** When the files were copied, in order. The copies of a running broker have a WAL in both log directories. */
    enum Moment {
        EARLIER_STOP,
        EARLIER_RUN,
        KILLED,
        STOPPED
    }

    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final TopicPartition COMPACTED = new TopicPartition("prices", 0);
    static final TopicPartition RECREATED = new TopicPartition("payments", 0);
    static final TopicPartition LATE = new TopicPartition("late", 0);

    /** One partition in each log directory, with one large segment. */
    static final List<TopicPartition> BUSY = List.of(new TopicPartition("clicks", 0), new TopicPartition("visits", 0));

    static final List<TopicPartition> PARTITIONS =
            List.of(ORDERS, COMPACTED, RECREATED, LATE, BUSY.get(0), BUSY.get(1));

    /** The last change to the metadata sets this {@code retention.ms} for {@link #ORDERS}. */
    static final String LAST_RETENTION_MS = "987654321";

    static final String WAL_FILE = ".*millrace-wal\\.\\d+";

    private static final String WAL_MANIFEST = "millrace-wal.manifest";
    private static final Pattern VALUE = Pattern.compile("<record \\d+>");

    final Path home;
    private final SplittableRandom random;
    private final SmallInstallation broker;
    private final Map<String, TopicPartition> live = new TreeMap<>();
    private final Map<String, String> latestByKey = new HashMap<>();
    private final Set<String> overwritten = new HashSet<>();
    private final Set<String> beforeEarlierStop = new HashSet<>();
    private int written;

    InstallationHistory(Path directory, long seed) throws Exception {
        home = directory.resolve("home");
        random = new SplittableRandom(seed);
        broker = new SmallInstallation(home);
        try (broker) {
            broker.compactEagerly();
            firstRun();
            SmallInstallation.copy(home, at(Moment.EARLIER_STOP));
            beforeEarlierStop.addAll(live.keySet());
            secondRun();
        }
        SmallInstallation.copy(home, at(Moment.STOPPED));
    }

    Path at(Moment moment) {
        return home.resolveSibling(moment.name());
    }

    /** Returns the acknowledged records that were neither overwritten nor deleted, by value. */
    Map<String, TopicPartition> live() {
        return new TreeMap<>(live);
    }

    /** After a kill, only the manifests show that records after the last checkpoint existed. */
    Set<String> checkpointed(Moment end) {
        return Set.copyOf(end == Moment.KILLED ? beforeEarlierStop : live.keySet());
    }

    static String value(int number) {
        return String.format(Locale.ROOT, "<record %04d>", number);
    }

    /** Returns the values in the files whose path below {@code directory} does not match {@code except}. */
    static Set<String> valuesIn(Path directory, String except) throws IOException {
        return SmallInstallation.contentsOf(directory).entrySet().stream()
                .filter(file -> !directory.relativize(file.getKey()).toString().matches(except))
                .flatMap(file -> VALUE.matcher(file.getValue()).results())
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void firstRun() throws Exception {
        broker.start();
        try (Admin admin = Clients.admin(broker.bootstrap())) {
            // One topic at a time, so that each log gets the same log directory in every run.
            for (TopicPartition busy : BUSY) {
                create(admin, busy, Map.of("segment.bytes", "1048576"));
            }
            create(admin, ORDERS, Map.of());
            create(admin, COMPACTED, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "1"));
            create(admin, RECREATED, Map.of());
        }
        writeSome(List.of(ORDERS, RECREATED, BUSY.get(0), BUSY.get(1)));
        broker.close();
    }

    private void secondRun() throws Exception {
        broker.start();
        try (Admin admin = Clients.admin(broker.bootstrap())) {
            for (TopicPartition busy : BUSY) {
                Await.until("the WAL takes the records of " + busy, () -> {
                    for (int left = 16; left > 0; left--) {
                        write(busy);
                    }
                    return isOnlyInWal(write(busy));
                });
            }
            writeSome(List.of(ORDERS, RECREATED, COMPACTED, COMPACTED));
            SmallInstallation.copyAtOnce(home, at(Moment.EARLIER_RUN));
            awaitWalManifests();

            create(admin, LATE, Map.of());
            if (random.nextBoolean()) {
                admin.deleteTopics(List.of(RECREATED.topic())).all().get();
                live.values().removeIf(RECREATED::equals);
                create(admin, RECREATED, Map.of());
            }
            compact(admin);
            configure(admin, ORDERS, "retention.ms", LAST_RETENTION_MS);
        }
        writeSome(PARTITIONS);
        Await.until("a copy has records that are only in the WAL", () -> {
            List<String> last = BUSY.stream().map(this::write).toList();
            SmallInstallation.copyAtOnce(home, at(Moment.KILLED));
            return isOnlyInWal(last.get(0)) && isOnlyInWal(last.get(1));
        });
    }

    /** Waits until the manifests are ahead of the last copy. The first change may still describe the files as they were copied. */
    private void awaitWalManifests() {
        for (int change = 0; change < 2; change++) {
            List<String> before = walManifests();
            BUSY.forEach(this::write);
            Await.until("both WAL manifests have changed", () -> {
                List<String> now = walManifests();
                return !now.get(0).equals(before.get(0)) && !now.get(1).equals(before.get(1));
            });
        }
    }

    private List<String> walManifests() {
        try {
            return List.of(
                    Files.readString(broker.a.resolve(WAL_MANIFEST), StandardCharsets.ISO_8859_1),
                    Files.readString(broker.b.resolve(WAL_MANIFEST), StandardCharsets.ISO_8859_1));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean isOnlyInWal(String value) {
        try {
            return !valuesIn(home, WAL_FILE).contains(value);
        } catch (IOException | UncheckedIOException renamedMeanwhile) {
            return false;
        }
    }

    private void compact(Admin admin) throws Exception {
        writeSome(List.of(COMPACTED, COMPACTED));
        Set<String> obsolete = Set.copyOf(overwritten);
        // Records with new keys fill the active segment, which is not compacted.
        for (int left = 4; left > 0; left--) {
            write(COMPACTED, "u" + written);
        }
        configure(admin, COMPACTED, "min.cleanable.dirty.ratio", "0");
        Await.until(
                "the log is compacted",
                () -> broker.read(COMPACTED.topic(), 0).stream().noneMatch(obsolete::contains));
        configure(admin, COMPACTED, "min.cleanable.dirty.ratio", "1");
    }

    private void writeSome(List<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                write(partition);
            }
        }
    }

    private String write(TopicPartition partition) {
        return write(partition, partition.equals(COMPACTED) ? "k" + random.nextInt(4) : "u" + written);
    }

    private String write(TopicPartition partition, String key) {
        String value = value(written++);
        assertThat(broker.produce(partition.topic(), partition.partition(), key, value))
                .isPresent();
        live.put(value, partition);
        String previous = latestByKey.put(key, value);
        if (previous != null) {
            live.remove(previous);
            overwritten.add(previous);
        }
        return value;
    }

    private static void create(Admin admin, TopicPartition of, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(of.topic(), 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private static void configure(Admin admin, TopicPartition of, String key, String value) throws Exception {
        Collection<AlterConfigOp> change =
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, of.topic()), change))
                .all()
                .get();
    }
}

package io.millrace.server.bootstrap;

import static io.millrace.server.bootstrap.InstallationHistory.ORDERS;
import static io.millrace.server.bootstrap.InstallationHistory.PARTITIONS;
import static io.millrace.server.bootstrap.InstallationHistory.WAL_FILE;
import static io.millrace.server.bootstrap.InstallationHistory.valuesIn;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.millrace.cli.storage.Inspection;
import io.millrace.common.TopicPartition;
import io.millrace.server.bootstrap.Damage.Kind;
import io.millrace.server.bootstrap.InstallationHistory.Moment;
import io.millrace.server.offline.OfflineInspector;
import io.millrace.testkit.HttpProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Damages a copy of an installation, starts it, undoes the damage, and starts it again. Owned by one thread, and used once. */
final class DamageTrial {
    private static final String AWAITING_DELETION = ".*(-delete\\b.*|\\.deleted)";

    /** The broker overwrites and deletes its reserve files unread, so records that a swap puts there are already lost. */
    private static final String DISPOSABLE = AWAITING_DELETION + "|.*millrace-spare\\.\\d";

    /** What a start owes beyond destroying nothing, doing what was predicted, and reporting the records that it has but does not serve. */
    private enum Duty {
        NOTHING_MORE,
        /** One damage cannot remove both a record and the checkpoint that covers it. */
        REPORT_EVERY_LOSS,
        /** It may refuse to start or keep a partition offline, but what it serves is current and complete. */
        SERVE_ALL_OR_NOTHING,
        SERVE_ALL
    }

    private final InstallationHistory history;
    private final Moment end;
    private final Moment older;
    private final Path home;
    private final Path spare;
    private final SmallInstallation broker;
    private final Map<String, TopicPartition> live;
    private final List<Damage> damages = new ArrayList<>();
    private final Deque<Damage.Undo> undos = new ArrayDeque<>();
    private final Deque<Path> logDirs;
    private final Set<String> knownMissing = new HashSet<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private int absentDirectories;
    private int nextValue = 9_000;

    /** @param older where the damages take older files from */
    DamageTrial(InstallationHistory history, Moment end, Moment older) throws IOException {
        this.history = history;
        this.end = end;
        this.older = older;
        home = history.home;
        spare = Damage.spareBeside(history.at(older));
        broker = new SmallInstallation(home);
        live = history.live();
        logDirs = new ArrayDeque<>(List.of(broker.a, broker.b));
        SmallInstallation.delete(home);
        SmallInstallation.copy(history.at(end), home);
    }

    /** Runs the trial of a seed, which has one damage or two. */
    static List<String> run(InstallationHistory history, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        DamageTrial trial = new DamageTrial(
                history,
                random.nextBoolean() ? Moment.KILLED : Moment.STOPPED,
                random.nextInt(3) == 0 ? Moment.EARLIER_STOP : Moment.EARLIER_RUN);
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            trial.apply(Damage.draw(trial.possibleDamages(), random.nextLong()));
        }
        if (!Damage.isSelected(trial.toString())) {
            return List.of();
        }
        return trial.run(random.nextInt(4) == 0).stream()
                .map(violation -> "seed " + seed + ", " + violation)
                .toList();
    }

    List<Damage> possibleDamages() throws IOException {
        return Damage.allOfLogDirectories(home, history.at(older));
    }

    void apply(Damage damage) throws IOException {
        boolean takesAway = damage.kind() == Kind.AWAY || damage.kind() == Kind.EMPTIED;
        absentDirectories += takesAway && Files.isDirectory(home.resolve(damage.path())) ? 1 : 0;
        undos.push(damage.applyTo(home, history.at(older)));
        damages.add(damage);
        if (damage.kind() == Kind.COPY_LISTED_FIRST) {
            logDirs.addFirst(home.resolve(damage.other().orElseThrow()));
        } else if (damage.kind() == Kind.COPY_LISTED_LAST) {
            logDirs.addLast(home.resolve(damage.other().orElseThrow()));
        }
    }

    /** Returns the rules that were broken. The first start ends with a kill or with a clean stop. */
    List<String> run(boolean kill) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.millrace");
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                    warnings.add(event.getFormattedMessage());
                }
            }
        };
        appender.start();
        logger.addAppender(appender);
        String stage = "first start";
        try (broker) {
            Duty duty = firstDuty();
            check(List.copyOf(logDirs), duty, kill);
            if (violations.isEmpty()) {
                stage = "start after " + (kill ? "a kill" : "a stop") + " and the undo";
                for (Damage.Undo undo : undos) {
                    undo.run();
                }
                check(
                        List.of(broker.a, broker.b),
                        duty == Duty.SERVE_ALL_OR_NOTHING ? Duty.SERVE_ALL : Duty.NOTHING_MORE,
                        false);
            }
        } catch (RuntimeException | AssertionError failed) {
            throw new AssertionError(this + ", " + stage + "; warnings: " + warnings, failed);
        } finally {
            logger.detachAppender(appender);
            SmallInstallation.delete(spare);
        }
        return violations.isEmpty()
                ? List.of()
                : List.of(this + ", " + stage + ": " + String.join("; ", violations) + "\n    warnings: " + warnings);
    }

    private Duty firstDuty() {
        long lossy = damages.stream()
                .filter(damage -> !damage.kind().keepsAllFiles())
                .count();
        long moved =
                damages.stream().filter(damage -> damage.kind() == Kind.MOVED).count();
        if (lossy == 0 || absentDirectories + moved == damages.size()) {
            return Duty.SERVE_ALL_OR_NOTHING;
        }
        return damages.size() == 1 ? Duty.REPORT_EVERY_LOSS : Duty.NOTHING_MORE;
    }

    private void check(List<Path> directories, Duty duty, boolean kill) throws IOException {
        Map<Path, String> before = SmallInstallation.contentsOf(home);
        Set<String> stored = storedRecords();
        Inspection.Startup forecast =
                new OfflineInspector().inspect(directories).startup();
        require(SmallInstallation.contentsOf(home).equals(before), "inspect changed the files");
        warnings.clear();
        boolean started = start(directories);
        require(started == forecast.starts(), "started: " + started + ", but inspect predicted " + forecast);
        require(started || duty != Duty.SERVE_ALL, "did not start");
        if (started) {
            Set<String> served = new TreeSet<>();
            PARTITIONS.forEach(partition -> served.addAll(broker.read(partition.topic(), partition.partition())));
            Set<String> provable = new HashSet<>(stored);
            if (duty != Duty.NOTHING_MORE && damages.size() == 1) {
                // A whole log directory from the same run looks like one that was killed then.
                boolean looksKilled = older == Moment.EARLIER_RUN
                        && damages.get(0).kind() == Kind.OLDER
                        && damages.get(0).path().getNameCount() == 1;
                provable.addAll(history.checkpointed(looksKilled ? Moment.KILLED : end));
                provable.addAll(listedInManifest(damages.get(0).path()));
            }
            checkMetadata(duty);
            for (TopicPartition partition : PARTITIONS) {
                boolean online = check(partition, served, provable, duty);
                boolean exists =
                        broker.http().get("/topics/" + partition.topic()).status() == 200;
                require(
                        !exists
                                || online != forecast.offlinePartitions().contains(partition.toString())
                                || (!online && dependsOnReplay(partition, before)),
                        partition + " is online: " + online + ", but inspect predicted " + forecast);
            }
        }
        stop(started && kill);
        stored.removeAll(valuesIn(home, AWAITING_DELETION));
        stored.removeAll(keptWithDeletedTopic());
        require(stored.isEmpty(), "destroyed " + summary(stored));
    }

    /** Returns the records that need no checkpoint to be missed, because a manifest lists their file. */
    private Set<String> listedInManifest(Path damaged) throws IOException {
        Path file = history.at(end).resolve(damaged);
        return damaged.toString().matches(WAL_FILE) || Damage.isSealedSegment(file)
                ? valuesIn(history.at(end), "(?!" + Pattern.quote(damaged.toString()) + "$).*")
                : Set.of();
    }

    /** An older metadata log revives a deleted topic, and the undo deletes it again, with the records that the trial has added. */
    private Set<String> keptWithDeletedTopic() throws IOException {
        if (damages.stream()
                .noneMatch(
                        damage -> damage.kind() == Kind.OLDER && damage.path().endsWith("millrace-metadata.journal"))) {
            return Set.of();
        }
        Set<String> kept = valuesIn(home, "(?!.*/" + InstallationHistory.RECREATED + "\\.[^/]*_restorable-delete/).*");
        kept.removeAll(history.live().keySet());
        return kept;
    }

    /** A record that has reached its segment does not count in the WAL, where its entry may be revoked. */
    private Set<String> storedRecords() throws IOException {
        Set<String> stored = valuesIn(home, DISPOSABLE);
        stored.removeAll(valuesIn(history.at(end), WAL_FILE));
        stored.addAll(valuesIn(home, DISPOSABLE + "|" + WAL_FILE));
        stored.retainAll(live.keySet());
        return stored;
    }

    /** Only the replay shows whether a log with empty segments has records, and an inspection does not replay. */
    private static boolean dependsOnReplay(TopicPartition partition, Map<Path, String> files) {
        List<Path> segments = files.keySet().stream()
                .filter(file -> file.toString().matches(".*/" + partition + "/\\d+\\.log"))
                .toList();
        return files.keySet().stream().anyMatch(file -> file.toString().matches(WAL_FILE))
                && !segments.isEmpty()
                && segments.stream().map(files::get).allMatch(""::equals);
    }

    private boolean start(List<Path> directories) {
        try {
            broker.start(directories.toArray(Path[]::new));
            return true;
        } catch (IOException refused) {
            String message = String.valueOf(refused.getMessage());
            require(
                    message.contains(home.toString()) || message.contains("log directories"),
                    "the error names no directory");
            warnings.add(message);
            return false;
        }
    }

    private void stop(boolean kill) throws IOException {
        Path killed = spare.resolve("killed");
        if (kill) {
            SmallInstallation.copyAtOnce(home, killed);
        }
        broker.close();
        if (kill) {
            SmallInstallation.delete(home);
            Files.move(killed, home);
        }
    }

    private void checkMetadata(Duty duty) {
        if (duty.compareTo(Duty.SERVE_ALL_OR_NOTHING) >= 0) {
            HttpProbe.Answer configs = broker.http().get("/admin/topics/" + ORDERS.topic() + "/configs");
            require(
                    configs.status() == 404 || configs.body().contains(InstallationHistory.LAST_RETENTION_MS),
                    "uses older metadata");
        }
    }

    /** Checks the records of a partition and appends one. Returns whether that succeeded. */
    private boolean check(TopicPartition partition, Set<String> served, Set<String> provable, Duty duty) {
        Set<String> missing = new TreeSet<>(live.keySet());
        missing.removeIf(value -> !partition.equals(live.get(value)));
        boolean hadRecords = missing.stream().anyMatch(provable::contains);
        missing.removeAll(served);
        if (missing.stream().anyMatch(value -> provable.contains(value) && !knownMissing.contains(value))
                && !isReported(partition)) {
            broker.awaitCorruptionScan();
            require(isReported(partition), partition + " silently lost " + summary(missing));
        }
        knownMissing.addAll(missing);

        String value = InstallationHistory.value(nextValue++);
        OptionalLong offset = broker.produce(partition.topic(), partition.partition(), value, value);
        offset.ifPresent(acknowledged -> live.put(value, partition));
        require(
                !(offset.equals(OptionalLong.of(0)) && hadRecords && duty != Duty.NOTHING_MORE),
                partition + " restarted at offset 0");
        if (duty == Duty.SERVE_ALL || (duty == Duty.SERVE_ALL_OR_NOTHING && offset.isPresent())) {
            require(offset.isPresent(), partition + " is offline");
            require(offset.isEmpty() || missing.isEmpty(), partition + " continues without " + summary(missing));
        }
        return offset.isPresent();
    }

    private boolean isReported(TopicPartition partition) {
        return warnings.stream().anyMatch(line -> line.contains(partition.toString()) || line.contains("older copy"));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            violations.add(otherwise);
        }
    }

    private static String summary(Set<String> values) {
        return values.size() + " records " + values.stream().limit(3).toList();
    }

    @Override
    public String toString() {
        return end + " with " + damages + " and older files of " + older;
    }
}

package io.millrace.http.checklist;

import io.millrace.common.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks of the brokers' machines: disks, open files, clocks and backups. Stateless. */
final class HostChecks {
    static final String DISKS = "disks";
    static final String BACKUP = "backup";

    /** Above a hard disk's 10 to 15 ms. */
    private static final long SLOW_FSYNC_MICROS = 25_000;

    private static final long MIN_FILE_LIMIT = 10_000;
    private static final long MAX_CLOCK_OFFSET_MS = 1_000;
    private static final Pattern IN_MEMORY = Pattern.compile("\\S+ \\S+ (tmpfs|ramfs) .*");
    private static final Pattern UNSAFE_OPTION =
            Pattern.compile("(?<=[ ,])(nobarrier|barrier=0|data=writeback|volatile)(?=[ ,])");
    private static final String MOVE_DATA =
            "Stop the broker, move the directory, set log.dirs to its new path, and run 'systemctl start millrace'.";

    private HostChecks() {}

    /** A broker's wall clock. */
    record Time(int broker, long timeMs) {}

    static Section disks(List<BrokerFacts> brokers) {
        Section section = new Section(
                DISKS,
                brokers.stream()
                        .flatMap(broker -> broker.disks().stream())
                        .filter(disk -> disk.error().isEmpty())
                        .map(BrokerFacts.Disk::fsyncMicros)
                        .max(Comparator.naturalOrder())
                        .map(micros -> "An fsync takes " + millis(micros) + " on the slowest disk.")
                        .orElse("No disk could be measured."));
        brokers.forEach(broker -> broker.disks().forEach(disk -> checkDisk(section, broker.broker(), disk)));
        section.add(
                brokers,
                broker -> Stream.of(broker.config("log.dirs").split(",", -1))
                        .anyMatch(directory -> !directory.strip().matches("([/\\\\]|[A-Za-z]:).*")),
                "relative_log_dir",
                "log.dirs is a relative path, so a start from another directory does not find the data.",
                Section.setAndRestart("log.dirs to the absolute path of the same directory"));
        return section;
    }

    private static void checkDisk(Section section, int broker, BrokerFacts.Disk disk) {
        String place = "Log directory " + disk.path() + " on broker " + broker;
        String replace = " Then run 'millrace broker replace-disk " + broker + " --dir " + disk.path() + "'.";
        if (!disk.error().isEmpty()) {
            section.add(
                    "fsync_failed",
                    place + " did not complete an fsync, so writes fail or wait (" + disk.error() + ").",
                    "Run 'dmesg' on that machine to see if the disk has failed, and if so get another." + replace);
        } else if (disk.fsyncMicros() >= SLOW_FSYNC_MICROS) {
            section.add(
                    "slow_fsync",
                    place + " takes " + millis(disk.fsyncMicros())
                            + " for an fsync, and every acks=all write waits for one.",
                    "Run 'iostat -x 1' on that machine to see if the disk is overloaded. If not, get a faster one."
                            + replace);
        }
        if (IN_MEMORY.matcher(disk.mount()).matches()) {
            section.add(
                    "log_dir_in_memory",
                    place + " is on a file system in memory, so a reboot erases it.",
                    "Choose a persistent disk. " + MOVE_DATA);
        }
        Matcher unsafe = UNSAFE_OPTION.matcher(disk.mount());
        if (unsafe.find()) {
            section.add(
                    "unsafe_mount_option",
                    place + " is mounted with " + unsafe.group()
                            + ", so a power failure can lose acknowledged records.",
                    "Remove the option from /etc/fstab, and run 'systemctl reboot' on one machine at a time.");
        }
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, "%.1f ms", micros / 1000.0);
    }

    /** @param replicas counts the replicas on a broker */
    static Section openFiles(List<BrokerFacts> brokers, IntToLongFunction replicas) {
        List<BrokerFacts> known =
                brokers.stream().filter(broker -> broker.maxFiles() > 0).toList();
        Section section = new Section(
                "open files",
                known.stream()
                        .map(BrokerFacts::maxFiles)
                        .min(Comparator.naturalOrder())
                        .map(limit -> "The lowest limit is " + Amounts.count(limit) + ".")
                        .orElse("Not checked: the platform reports no limit."));
        if (known.size() < brokers.size()) {
            section.markIncomplete();
        }
        for (BrokerFacts broker : known) {
            // Segments and connections each get half of the limit.
            long needed =
                    Math.max(MIN_FILE_LIMIT, 2 * Math.max(broker.openFiles(), replicas.applyAsLong(broker.broker())));
            if (broker.maxFiles() < needed) {
                section.add(
                        "low_file_limit",
                        "Broker " + broker.broker() + " may open only " + Amounts.count(broker.maxFiles())
                                + " files, and should have at least " + Amounts.count(needed)
                                + ". Near the limit, it rejects connections and slows down.",
                        "Run 'systemctl edit millrace' and set LimitNOFILE=1000000 under [Service], or run 'ulimit -n"
                                + " 1000000' before the start. Then restart the broker.");
            }
        }
        return section;
    }

    /** @param roundTripMs the time within which all clocks were read, which a difference must exceed */
    static Section clocks(List<Time> times, long roundTripMs) {
        if (times.size() < 2) {
            return new Section("clocks", "Not checked: there is no other broker to compare with.").markIncomplete();
        }
        List<Time> sorted =
                times.stream().sorted(Comparator.comparingLong(Time::timeMs)).toList();
        long spreadMs = sorted.get(sorted.size() - 1).timeMs() - sorted.get(0).timeMs();
        Section section =
                new Section("clocks", "The clocks differ by at most " + Amounts.count(spreadMs + roundTripMs) + " ms.");
        Time median = sorted.get(sorted.size() / 2);
        for (Time time : times) {
            long offsetMs = time.timeMs() - median.timeMs();
            if (Math.abs(offsetMs) > MAX_CLOCK_OFFSET_MS + roundTripMs) {
                section.add(
                        "clock_offset",
                        "The clock of broker " + time.broker() + " is " + Amounts.duration(Math.abs(offsetMs))
                                + (offsetMs > 0 ? " ahead of" : " behind") + " that of broker " + median.broker()
                                + ". Retention, record timestamps and token expiry depend on it.",
                        "Run 'timedatectl set-ntp true' on every machine.");
            }
        }
        return section;
    }

    /**
     * A cluster may have a mirror or disk snapshots, which cannot be seen from here. A single broker needs a backup.
     *
     * @param localTopics those whose records a backup to remote storage lacks
     */
    static Section backup(List<BrokerFacts> brokers, boolean isSingleBroker, List<String> localTopics, long nowMs) {
        Optional<String> full = age(brokers, BrokerFacts::lastBackupMs, nowMs);
        if (full.isPresent()) {
            return new Section(BACKUP, "The last backup was " + full.get() + " ago.");
        }
        Optional<String> remote = age(brokers, BrokerFacts::lastRemoteBackupMs, nowMs);
        Section section = new Section(
                BACKUP,
                remote.map(age -> "The last backup to remote storage was " + age
                                + " ago. It has the records of tiered and compacted topics only.")
                        .orElse("No backup is known. Mirrors and disk snapshots cannot be checked from here."));
        if (remote.isPresent() && localTopics.isEmpty()) {
            return section;
        }
        if (remote.isEmpty() && !isSingleBroker) {
            section.markIncomplete();
        } else if (remote.isEmpty()) {
            section.add(
                    "no_backup",
                    "The only broker has no backup, so one failed disk loses everything.",
                    "Run 'millrace backup DIRECTORY' regularly.");
        } else {
            section.addTopics(
                    localTopics,
                    "topics_not_backed_up",
                    "the records are in no backup, so a restore from the bucket would leave the topic empty.",
                    first -> ReplicaCheck.alter(first, "remote.storage.enable", "true")
                            + " Or run 'millrace backup DIRECTORY' regularly.");
        }
        return section;
    }

    /** Returns the age of the oldest of the brokers' last backups. */
    private static Optional<String> age(List<BrokerFacts> brokers, ToLongFunction<BrokerFacts> timeMs, long nowMs) {
        return brokers.stream()
                .map(timeMs::applyAsLong)
                .filter(time -> time > 0)
                .min(Comparator.naturalOrder())
                .map(time -> Amounts.duration(Math.max(0, nowMs - time)));
    }
}

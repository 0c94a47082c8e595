package io.millrace.cluster.isrmap;

import io.millrace.cluster.isrmap.BrokerStatus.Check;
import io.millrace.cluster.isrmap.LogDirReport.LowSpace;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The entry that a broker rewrites in every interval. It names the version of each shard, so a reader knows whether its
 * copy of the map holds a complete report. Immutable.
 *
 * @param shardSequences for each shard, the report in which it last changed
 */
record Heartbeat(EntryVersion version, List<Long> shardSequences, BrokerStatus status) {
    Heartbeat {
        shardSequences = List.copyOf(shardSequences);
    }

    EntryVersion shardVersion(int shard) {
        return new EntryVersion(version.incarnation(), shardSequences.get(shard));
    }

    byte[] encode() {
        EntryOutput out = version.write().number(shardSequences.size());
        shardSequences.forEach(out::number);
        out.decimal(status.produceP99Ms()).number(status.logDirs().size());
        status.logDirs().forEach(directory -> write(directory, out));
        out.number(status.checks().size());
        status.checks()
                .forEach(check -> out.text(check.name()).flag(check.healthy()).text(check.detail()));
        return out.toBytes();
    }

    private static void write(LogDirReport directory, EntryOutput out) {
        out.text(directory.path())
                .number(directory.totalBytes())
                .number(directory.usableBytes())
                .flag(directory.cordoned());
        out.flag(directory.offlineReason().isPresent());
        directory.offlineReason().ifPresent(out::text);
        out.number(directory.replicas());
        out.flag(directory.hoursLeft().isPresent());
        directory.hoursLeft().ifPresent(out::decimal);
        out.flag(directory.lowSpace().isPresent());
        directory.lowSpace().ifPresent(low -> out.flag(low.rejectsWrites()).text(low.advice()));
    }

    /** Reads the rest of an entry whose header has been read. */
    static Heartbeat decode(EntryVersion version, EntryInput in) {
        return new Heartbeat(
                version,
                in.list(EntryInput::number),
                new BrokerStatus(in.decimal(), in.list(Heartbeat::readLogDir), in.list(Heartbeat::readCheck)));
    }

    private static LogDirReport readLogDir(EntryInput in) {
        return new LogDirReport(
                in.text(),
                in.number(),
                in.number(),
                in.flag(),
                in.flag() ? Optional.of(in.text()) : Optional.empty(),
                in.integer(),
                in.flag() ? OptionalDouble.of(in.decimal()) : OptionalDouble.empty(),
                in.flag() ? Optional.of(new LowSpace(in.flag(), in.text())) : Optional.empty());
    }

    private static Check readCheck(EntryInput in) {
        return new Check(in.text(), in.flag(), in.text());
    }
}

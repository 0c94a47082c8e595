package io.millrace.feature.iceberg.runtime;

import io.millrace.metadata.TopicRegistration;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableCommand.Content;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.FileRangeReader;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableIds;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.feature.iceberg.table.latest.DeleteFiles;
import io.millrace.feature.iceberg.table.latest.RowDeletes;
import io.millrace.feature.iceberg.table.rows.InitialColumns;
import io.millrace.feature.iceberg.table.rows.LatestRows;
import io.millrace.feature.iceberg.table.rows.RangeTranslation;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.iceberg.table.rows.RowSchemas;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs one update cycle for a topic: measures its table's lag and commits the records that are due. Confined to its
 * context.
 */
public final class TableUpdater {
    /** The size at which a commit is ended. */
    private static final long ENOUGH_BYTES = 64L << 20;

    private final Context context;
    private final Clock clock;
    private final TableShards shards;
    private final Ports ports;
    private final TableCommitPlanner look;
    private final ExpectedColumns expected;
    /** Whether the commit in progress should end early. */
    private boolean isHurried;

    /** Creates a {@link RangeTranslation}. */
    @FunctionalInterface
    public interface Translator {
        RangeTranslation begin(
                TableColumns columns,
                DataFileFactory rows,
                DataFileFactory rejected,
                RowSchemas schemas,
                boolean isLatest)
                throws IOException;
    }

    /** Chooses the other brokers that replicate a table's files. */
    @FunctionalInterface
    public interface Copies {
        List<Integer> of(TopicId topic);
    }

    /**
     * The dependencies of an update cycle.
     *
     * @param pool a single thread on which records are translated
     */
    public record Ports(
            BlockingPool pool,
            TableLog records,
            LocalDataFiles files,
            FileReads reads,
            RegistrySchemas schemas,
            Translator translator,
            Copies copies,
            Supplier<UUID> random) {
        /** Returns the file factory for a topic's main table or its table of rejected records. */
        DataFileFactory newFiles(TopicTable table, TableVersion version) {
            return files.ofTable(version.uuid(), copies.of(table.topic()));
        }

        FileRangeReader parts(TableVersion version) {
            return (name, position, length) -> reads.read(version.uuid(), name, position, length);
        }

        DeleteFiles deletes(TopicTable table) {
            return new DeleteFiles(
                    table.rows(),
                    Tables.location(table, table.rows()),
                    parts(table.rows()),
                    newFiles(table, table.rows()));
        }
    }

    TableUpdater(Context context, Clock clock, TableShards shards, Ports ports) {
        this.context = context;
        this.clock = clock;
        this.shards = shards;
        this.ports = ports;
        this.look = new TableCommitPlanner(ports.records(), shards);
        this.expected = new ExpectedColumns(ports.pool(), ports.schemas(), shards);
    }

    /** Asks the commit in progress to finish with the records read so far. */
    void hurry() {
        isHurried = true;
    }

    /** Runs one cycle. The result is true if more records are ready to commit. */
    Future<Boolean> turn(TopicJob job, BooleanSupplier isSomebodyElseWaiting) {
        isHurried = false;
        job.snapshotTime().lookBegins(clock.nowMs());
        String name = job.topic().name();
        TableCommand.Begin begin = new TableCommand.Begin(
                job.topic().id(),
                name,
                TableIds.create(clock.nowMs(), ports.random().get()),
                TableIds.create(clock.nowMs(), ports.random().get()),
                job.settings().isLatest());
        return shards.submit(name, begin)
                .map(TableUpdater::granted)
                .map(TableUpdater::granted)
                .compose(new TableMerges(ports.pool(), shards, ports)::splitDeletes)
                .compose(table -> Future.all(look.beside(job.topic(), table), look.open(job.topic()))
                        .compose(seen -> {
                            List<TableCommitPlanner.Seen> partitions = seen.resultAt(0);
                            job.seesOpen(seen.resultAt(1), clock.nowNanos());
                            return look.skip(job.topic(), table, partitions)
                                    .compose(now ->
                                            goOn(job, now, TableCommitPlanner.plan(partitions), isSomebodyElseWaiting));
                        }));
    }

    private Future<Boolean> goOn(
            TopicJob job, TopicTable table, List<PlannedRange> plan, BooleanSupplier isSomebodyElseWaiting) {
        if (plan.isEmpty()) {
            job.snapshotTime().caughtUp();
        }
        if (plan.isEmpty() && table.rows().snapshots().isEmpty()) {
            job.sees(0, 1, clock.nowNanos());
            return expected.give(job.topic(), table).map(false);
        }
        long lag = plan.stream()
                .mapToLong(range -> range.toExclusive() - range.fromInclusive())
                .sum();
        long enough = ENOUGH_BYTES / bytesPerRow(table);
        return job.sees(lag, enough, clock.nowNanos())
                ? copy(job, table, plan, isSomebodyElseWaiting)
                : Future.succeededFuture(false);
    }

    static <T> T granted(Outcome<T> outcome) {
        if (outcome instanceof Outcome.Done<T> done) {
            return done.value();
        }
        throw new TableException(((Outcome.Refused<T>) outcome).refusal().message());
    }

    /** Returns the row size of the newest file, for estimating the backlog without reading it. */
    private static long bytesPerRow(TopicTable table) {
        List<TableFile> files = table.rows().currentFiles().stream()
                .filter(file -> !file.isDeletes())
                .toList();
        if (files.isEmpty()) {
            return 1_000;
        }
        DataFile newest = files.get(files.size() - 1).file();
        return Math.max(1, newest.sizeBytes() / Math.max(1, newest.rowCount()));
    }

    // ---- one commit

    private Future<Boolean> copy(
            TopicJob job, TopicTable table, List<PlannedRange> plan, BooleanSupplier isSomebodyElseWaiting) {
        return ports.pool().run(() -> begin(ports, job.topic(), table)).compose(translation -> {
            BooleanSupplier isEnough = () -> translation.isFull()
                    || translation.sizeBytes() >= ENOUGH_BYTES
                    || (isHurried && isSomebodyElseWaiting.getAsBoolean());
            LogRangeReader copy = new LogRangeReader(
                    context,
                    ports.pool(),
                    ports.records(),
                    job.topic(),
                    plan,
                    LogRangeReader.into(translation),
                    isEnough);
            return copy.run()
                    .compose(ranges -> ports.pool()
                            .run(translation::finish)
                            .map(content -> withFirstColumns(table, content))
                            .compose(content -> append(
                                    table,
                                    ranges,
                                    content,
                                    translation.latest(),
                                    job.snapshotTime().of(copy.oldestTimestampMs())))
                            .map(committed -> isPartOf(ranges, plan)))
                    .onComplete(ended -> ports.pool().run(() -> {
                        translation.close();
                        return null;
                    }))
                    .onSuccess(isMore -> {
                        if (!isMore) {
                            job.caughtUp(clock.nowNanos());
                            job.snapshotTime().caughtUp();
                        }
                    });
        });
    }

    /** A table's first commit adds a key column even if its rows have no keys. */
    static Translated withFirstColumns(TopicTable table, Translated content) {
        return table.rows().snapshots().isEmpty() ? content.with(InitialColumns.withKey(content.columns())) : content;
    }

    static RangeTranslation begin(Ports ports, TopicRegistration topic, TopicTable table) throws IOException {
        RangeTranslation translation = ports.translator()
                .begin(
                        table.rows().columns(),
                        ports.newFiles(table, table.rows()),
                        ports.newFiles(table, table.rejected()),
                        ports.schemas().ofTopic(topic.overrides()),
                        table.head().isLatest());
        if (table.rows().snapshots().isEmpty()) {
            translation.beginEmptyTable();
        }
        return translation;
    }

    private Future<TopicTable> append(
            TopicTable table,
            List<OffsetRange> ranges,
            Translated content,
            Optional<LatestRows> latest,
            long timestampMs) {
        return OptimisticCommit.commit(ports.pool(), shards, table, now -> {
            Deletes deletes =
                    latest.isPresent() ? RowDeletes.of(content.files(), latest.get(), ports.deletes(now)) : null;
            return new TableCommand.Append(
                    table.topic(),
                    table.rows().schemas().lastKey(),
                    ranges,
                    new Content(
                            content.columns(),
                            content.files(),
                            content.rejected(),
                            content.reasons(),
                            content.schemas(),
                            deletes),
                    timestampMs);
        });
    }

    private static boolean isPartOf(List<OffsetRange> ranges, List<PlannedRange> plan) {
        return ranges.size() < plan.size()
                || ranges.get(ranges.size() - 1).toExclusive()
                        < plan.get(plan.size() - 1).toExclusive();
    }
}

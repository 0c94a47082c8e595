package io.millrace.tables;

import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal.Reason;
import io.millrace.common.TopicId;
import io.millrace.coordinator.table.TableCommand;
import io.millrace.coordinator.table.TopicTable;
import io.millrace.table.iceberg.ManifestLengths;
import io.millrace.table.iceberg.MetadataFiles;
import io.millrace.table.iceberg.TableVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** What can be asked of the tables that this node coordinates. Thread-safe because it has no state of its own. */
public final class Tables {
    /** What the addresses of all files begin with: a bucket that this node serves, and the path of the files in it. */
    private static final String ADDRESS = "s3://iceberg/files/";

    private static final int LOADING_ROUNDS = 30;
    private static final int LOADING_ROUND_MS = 100;

    private final Vertx vertx;
    private final TableShards shards;
    private final TableWork work;
    private final TableUpkeep upkeep;
    private final ManifestLengths lengths = new ManifestLengths();

    public Tables(Vertx vertx, TableShards shards, TableWork work, TableUpkeep upkeep) {
        this.vertx = vertx;
        this.shards = shards;
        this.work = work;
        this.upkeep = upkeep;
    }

    /** The node that coordinates the table of a topic; empty while there is none. */
    public Optional<Integer> leader(String topic) {
        return shards.leader(topic);
    }

    /** All tables that this node coordinates. Waits a moment for a coordinator that is reading its log, then fails. */
    public Future<List<TopicTable>> all() {
        return all(LOADING_ROUNDS);
    }

    private Future<List<TopicTable>> all(int rounds) {
        return shards.tables().compose(found -> {
            if (shards.ledHereAreAmong(found.keySet())) {
                return Future.succeededFuture(
                        found.values().stream().flatMap(List::stream).toList());
            }
            return rounds > 0
                    ? vertx.timer(LOADING_ROUND_MS, TimeUnit.MILLISECONDS).compose(later -> all(rounds - 1))
                    : Future.failedFuture(new TableTrouble("This broker is still loading its tables."));
        });
    }

    /** Makes room for the first table of the cluster, where there is none yet. */
    public Future<Void> prepare() {
        return shards.ensure().mapEmpty();
    }

    /** The table of a topic by its name; empty where there is none. Waits a moment for a coordinator that is reading its log. */
    public Future<Outcome<Optional<TopicTable>>> find(String topic) {
        return find(topic, LOADING_ROUNDS);
    }

    private Future<Outcome<Optional<TopicTable>>> find(String topic, int rounds) {
        return shards.submit(topic, new TableCommand.ListTables()).compose(answer -> {
            boolean isLoading = answer instanceof Outcome.Refused<List<TopicTable>> refused
                    && (refused.refusal().reason() == Reason.COORDINATOR_LOAD_IN_PROGRESS
                            || refused.refusal().reason() == Reason.NOT_COORDINATOR);
            return isLoading && rounds > 0
                    ? vertx.timer(LOADING_ROUND_MS, TimeUnit.MILLISECONDS).compose(later -> find(topic, rounds - 1))
                    : Future.succeededFuture(answer.map(tables -> tables.stream()
                            .filter(table -> table.head().name().equals(topic))
                            .findFirst()));
        });
    }

    /** The same with every record that was acknowledged before, unless that takes too long. */
    public Future<Outcome<Optional<TopicTable>>> findFresh(TopicId id, String topic) {
        return work.refresh(id).compose(refreshed -> find(topic));
    }

    /** What a reader gets who loads the table, or the one with what did not fit. */
    public LoadedTable load(TopicTable table, boolean isRejected) {
        TableVersion version = isRejected ? table.rejected() : table.rows();
        MetadataFiles files = metadata(table, version);
        return new LoadedTable(
                version.uuid(),
                location(table, version),
                files.currentAddress(version),
                files.current(version).toString());
    }

    /** A table with what the addresses of its files begin with, and the address and the text of its metadata. */
    public record LoadedTable(String uuid, String location, String metadataAddress, String metadata) {}

    /**
     * A file that describes one of the two tables of a topic; empty where there is none.
     *
     * @param authorize fails if the caller may not read this version of the table
     */
    public Future<Outcome<Optional<ByteBuffer>>> metadata(
            String topic, String uuid, String name, Function<TopicTable, Future<?>> authorize) {
        return find(topic)
                .compose(found -> found instanceof Outcome.Done<Optional<TopicTable>> done
                                && done.value().isPresent()
                        ? authorize.apply(done.value().get()).map(found)
                        : Future.succeededFuture(found))
                .compose(found -> vertx.executeBlocking(
                        () -> found.map(table -> table.flatMap(tables -> Stream.of(tables.rows(), tables.rejected())
                                .filter(version -> version.uuid().equals(uuid))
                                .findFirst()
                                .flatMap(version -> metadata(tables, version).read(version, name)))),
                        false));
    }

    private MetadataFiles metadata(TopicTable table, TableVersion version) {
        return new MetadataFiles(location(table, version), lengths);
    }

    /** What the addresses of all files of one of the two tables begin with. */
    static String location(TopicTable table, TableVersion version) {
        return ADDRESS + table.head().name() + "/" + version.uuid();
    }

    /** Forgets a table; its topic begins another one where it still is to be a table. */
    public Future<Outcome<TopicTable>> drop(TopicTable table) {
        return shards.submit(table.head().name(), new TableCommand.Drop(table.topic()))
                .map(answer -> answer instanceof Outcome.Done<Outcome<TopicTable>> done
                        ? done.value()
                        : new Outcome.Refused<>(((Outcome.Refused<Outcome<TopicTable>>) answer).refusal()));
    }

    /** Translates records again that did not fit; fails with a sentence where that is not possible. */
    public Future<TopicTable> retry(TopicRegistration topic, TopicTable table) {
        return upkeep.retry(topic, table);
    }

    public TableStanding standing(TopicId topic, String name) {
        return work.standing(topic, name);
    }
}

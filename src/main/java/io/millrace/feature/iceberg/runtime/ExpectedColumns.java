package io.millrace.feature.iceberg.runtime;

import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.rows.InitialColumns;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives empty tables the schema that they are expected to have. Immutable. */
record ExpectedColumns(BlockingPool pool, RegistrySchemas schemas, TableShards shards) {
    private static final Logger log = LoggerFactory.getLogger(ExpectedColumns.class);

    /** The longest that an empty table delays other tables while the schema registry is unavailable. */
    private static final long TIMEOUT_MS = 1_000;

    Future<?> applyTo(TopicRegistration topic, TopicTable table) {
        TableColumns now = table.rows().columns();
        int basis = table.rows().schemas().lastKey();
        return Future.all(schemas.expected(topic, true), schemas.expected(topic, false))
                .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .compose(found -> pool.run(() -> buildCommand(table, found.resultAt(0), found.resultAt(1))))
                .recover(away -> {
                    log.debug("Leaving the columns of table {} unchanged", topic.name(), away);
                    return Future.succeededFuture(
                            new TableCommand.SetExpectedColumns(table.topic(), basis, now, Set.of()));
                })
                .compose(expect ->
                        expect.columns().equals(now) ? Future.succeededFuture() : shards.submit(topic.name(), expect));
    }

    private static TableCommand.SetExpectedColumns buildCommand(
            TopicTable table, Optional<SchemaLookup.Latest> key, Optional<SchemaLookup.Latest> value) {
        TableColumns columns = InitialColumns.expected(
                table.rows().columns(), key.map(SchemaLookup.Latest::schema), value.map(SchemaLookup.Latest::schema));
        Set<String> ids = Stream.concat(key.stream(), value.stream())
                .map(latest -> Integer.toString(latest.id()))
                .collect(Collectors.toSet());
        return new TableCommand.SetExpectedColumns(
                table.topic(), table.rows().schemas().lastKey(), columns, ids);
    }
}

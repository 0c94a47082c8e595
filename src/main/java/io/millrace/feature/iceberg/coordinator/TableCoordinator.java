package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import io.millrace.feature.iceberg.coordinator.TableCommand.Append;
import io.millrace.feature.iceberg.coordinator.TableCommand.CleanUp;
import io.millrace.feature.iceberg.coordinator.TableCommand.CreateTable;
import io.millrace.feature.iceberg.coordinator.TableCommand.Drop;
import io.millrace.feature.iceberg.coordinator.TableCommand.FindTable;
import io.millrace.feature.iceberg.coordinator.TableCommand.Replace;
import io.millrace.feature.iceberg.coordinator.TableCommand.SetExpectedColumns;
import io.millrace.feature.iceberg.coordinator.TableCommand.SkipOffsets;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The table coordinator for a set of topics, and the single authority on each table's files and end offsets. Writers
 * translate first and then commit. A commit from a superseded writer or a duplicate commit is rejected, and its files
 * are orphaned. All of its state is durable.
 */
public final class TableCoordinator implements Coordinator<TableEvent> {
    /** Tables outlive their topics, so the limits on topics do not bound them. */
    static final int MAX_TABLES = 500;

    private final Map<TopicId, TableHead> topics = new HashMap<>();
    private final Map<String, TableState> tableStates = new HashMap<>();

    @Override
    public <R> Decision<TableEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        DecisionBuilder<TableEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        decisionBuilder.respond(replyTo, handle(decisionBuilder, command));
        return decisionBuilder.build();
    }

    @SuppressWarnings("unchecked") // Each handler below returns the result type of its command.
    private <R> R handle(DecisionBuilder<TableEvent> decisionBuilder, Command<R> command) {
        if (command instanceof FindTable find) {
            return (R) table(find.topic());
        } else if (command instanceof CreateTable begin) {
            return (R) createTable(decisionBuilder, begin);
        } else if (command instanceof Append append) {
            return (R) applyChange(decisionBuilder, append.topic(), commit -> commit.append(append));
        } else if (command instanceof SkipOffsets skip) {
            return (R) applyChange(decisionBuilder, skip.topic(), commit -> {
                commit.skip(skip.startOffsets());
                return Optional.empty();
            });
        } else if (command instanceof SetExpectedColumns expect) {
            return (R) applyChange(decisionBuilder, expect.topic(), commit -> {
                commit.setExpectedColumns(expect);
                return Optional.empty();
            });
        } else if (command instanceof Replace replace) {
            return (R) applyChange(decisionBuilder, replace.topic(), commit -> commit.replace(replace));
        } else if (command instanceof CleanUp tidy) {
            return (R) applyChange(decisionBuilder, tidy.topic(), commit -> {
                new TableCleanup(decisionBuilder, commit).cleanUp(tidy);
                return Optional.empty();
            });
        } else if (command instanceof Drop drop) {
            return (R) drop(decisionBuilder, drop.topic());
        }
        return (R) all();
    }

    private List<TopicTable> all() {
        return topics.keySet().stream()
                .flatMap(topic -> table(topic).stream())
                .sorted(Comparator.comparing(table -> table.head().name()))
                .toList();
    }

    private Optional<TopicTable> table(TopicId topic) {
        return Optional.ofNullable(topics.get(topic))
                .map(head -> new TopicTable(topic, head, version(head, head.rows()), version(head, head.rejected())));
    }

    private TableVersion version(TableHead head, String uuid) {
        return tableStates.computeIfAbsent(uuid, TableState::new).version(head.createdMs());
    }

    private Outcome<TopicTable> createTable(DecisionBuilder<TableEvent> decisionBuilder, CreateTable createTable) {
        Optional<TableHead> namesake = topics.entrySet().stream()
                .filter(other -> !other.getKey().equals(createTable.topic()))
                .map(Map.Entry::getValue)
                .filter(head -> head.name().equals(createTable.name()))
                .findFirst();
        if (namesake.isPresent()) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Table " + createTable.name()
                            + " already exists and belongs to a deleted topic with the same name. Drop it first: millrace"
                            + " table drop " + createTable.name());
        }
        TableHead existing = topics.get(createTable.topic());
        if (existing != null && !existing.name().equals(createTable.name())) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Topic " + createTable.name() + " still has the table " + existing.name()
                            + " from before its restore. If that persists, drop it: millrace table drop "
                            + existing.name());
        }
        if (existing == null) {
            if (topics.size() >= MAX_TABLES) {
                return Outcome.refused(
                        Reason.INVALID_REQUEST,
                        "Cannot create table " + createTable.name()
                                + ": its partition of __tables already has the maximum of " + MAX_TABLES
                                + " tables. Drop tables that are no longer needed: millrace table drop NAME");
            }
            decisionBuilder.emit(new TableEvent.TopicSet(
                    createTable.topic(),
                    new TableHead(
                            createTable.name(),
                            createTable.rowsId(),
                            createTable.rejectedId(),
                            decisionBuilder.nowMs(),
                            decisionBuilder.nowMs(),
                            0,
                            0,
                            createTable.isUpsert(),
                            new TreeMap<>(),
                            Set.of())));
            decisionBuilder.emit(
                    new TableEvent.ColumnsSet(createTable.rowsId(), TableVersion.FIRST_SCHEMA, TableColumns.INITIAL));
            decisionBuilder.emit(new TableEvent.ColumnsSet(
                    createTable.rejectedId(), TableVersion.FIRST_SCHEMA, TableColumns.REJECTED));
        }
        return Outcome.done(table(createTable.topic()).orElseThrow());
    }

    /** A change to a table, which returns an error if it cannot be applied. */
    @FunctionalInterface
    private interface Change {
        Optional<String> applyTo(TableCommit commit);
    }

    private Outcome<TopicTable> applyChange(DecisionBuilder<TableEvent> decisionBuilder, TopicId topic, Change change) {
        Optional<TopicTable> table = table(topic);
        if (table.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "Topic " + topic + " has no table.");
        }
        Optional<String> refusal = change.applyTo(new TableCommit(decisionBuilder, table.get()));
        return refusal.isPresent()
                ? Outcome.refused(Reason.INVALID_REQUEST, refusal.get())
                : Outcome.done(table(topic).orElseThrow());
    }

    private Outcome<TopicTable> drop(DecisionBuilder<TableEvent> decisionBuilder, TopicId topic) {
        Optional<TopicTable> table = table(topic);
        if (table.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "Topic " + topic + " has no table.");
        }
        for (TableVersion version : List.of(table.get().rows(), table.get().rejected())) {
            String uuid = version.uuid();
            version.files()
                    .forEach(file -> decisionBuilder.emit(
                            new TableEvent.FileSet(uuid, file.file().name(), null)));
            version.snapshots()
                    .forEach(snapshot ->
                            decisionBuilder.emit(new TableEvent.SnapshotSet(uuid, snapshot.sequence(), null)));
            version.schemas().keySet().forEach(id -> decisionBuilder.emit(new TableEvent.ColumnsSet(uuid, id, null)));
        }
        decisionBuilder.emit(new TableEvent.TopicSet(topic, null));
        return Outcome.done(table.get());
    }

    @Override
    public Decision<TableEvent> onTimer(TimerKey timer, long nowMs) {
        throw new IllegalArgumentException("unexpected timer in the table coordinator: " + timer);
    }

    @Override
    public void apply(TableEvent event) {
        if (event instanceof TableEvent.TopicSet set) {
            if (set.head() == null) {
                topics.remove(set.topic());
            } else {
                topics.put(set.topic(), set.head());
            }
            return;
        }
        String uuid = event instanceof TableEvent.ColumnsSet columns
                ? columns.table()
                : event instanceof TableEvent.SnapshotSet snapshot
                        ? snapshot.table()
                        : ((TableEvent.FileSet) event).table();
        TableState book = tableStates.computeIfAbsent(uuid, TableState::new);
        book.apply(event);
        if (book.isEmpty()) {
            tableStates.remove(uuid);
        }
    }

    @Override
    public Decision<TableEvent> onLoaded(long nowMs) {
        return new DecisionBuilder<>(nowMs, this::apply).build();
    }
}

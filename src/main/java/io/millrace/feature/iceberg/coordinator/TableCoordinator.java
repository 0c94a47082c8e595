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
import io.millrace.feature.iceberg.coordinator.TableCommand.Begin;
import io.millrace.feature.iceberg.coordinator.TableCommand.Drop;
import io.millrace.feature.iceberg.coordinator.TableCommand.Expect;
import io.millrace.feature.iceberg.coordinator.TableCommand.FindTable;
import io.millrace.feature.iceberg.coordinator.TableCommand.Replace;
import io.millrace.feature.iceberg.coordinator.TableCommand.Skip;
import io.millrace.feature.iceberg.coordinator.TableCommand.Tidy;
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
    private final Map<String, TableState> books = new HashMap<>();

    @Override
    public <R> Decision<TableEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        DecisionBuilder<TableEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        decisionBuilder.answer(replyTo, answer(decisionBuilder, command));
        return decisionBuilder.decision();
    }

    @SuppressWarnings("unchecked") // Each handler below returns the result type of its command.
    private <R> R answer(DecisionBuilder<TableEvent> decisionBuilder, Command<R> command) {
        if (command instanceof FindTable find) {
            return (R) table(find.topic());
        } else if (command instanceof Begin begin) {
            return (R) begin(decisionBuilder, begin);
        } else if (command instanceof Append append) {
            return (R) changed(decisionBuilder, append.topic(), commit -> commit.append(append));
        } else if (command instanceof Skip skip) {
            return (R) changed(decisionBuilder, skip.topic(), commit -> {
                commit.skip(skip.starts());
                return Optional.empty();
            });
        } else if (command instanceof Expect expect) {
            return (R) changed(decisionBuilder, expect.topic(), commit -> {
                commit.expect(expect);
                return Optional.empty();
            });
        } else if (command instanceof Replace replace) {
            return (R) changed(decisionBuilder, replace.topic(), commit -> commit.replace(replace));
        } else if (command instanceof Tidy tidy) {
            return (R) changed(decisionBuilder, tidy.topic(), commit -> {
                new TableCleanup(decisionBuilder, commit).tidy(tidy);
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
        return books.computeIfAbsent(uuid, TableState::new).version(head.createdMs());
    }

    private Outcome<TopicTable> begin(DecisionBuilder<TableEvent> decisionBuilder, Begin begin) {
        Optional<TableHead> namesake = topics.entrySet().stream()
                .filter(other -> !other.getKey().equals(begin.topic()))
                .map(Map.Entry::getValue)
                .filter(head -> head.name().equals(begin.name()))
                .findFirst();
        if (namesake.isPresent()) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Table " + begin.name()
                            + " already exists and belongs to a deleted topic with the same name. Drop it first: millrace"
                            + " table drop " + begin.name());
        }
        if (!topics.containsKey(begin.topic())) {
            if (topics.size() >= MAX_TABLES) {
                return Outcome.refused(
                        Reason.INVALID_REQUEST,
                        "Cannot create table " + begin.name()
                                + ": its partition of __tables already has the maximum of " + MAX_TABLES
                                + " tables. Drop tables that are no longer needed: millrace table drop NAME");
            }
            decisionBuilder.emit(new TableEvent.TopicSet(
                    begin.topic(),
                    new TableHead(
                            begin.name(),
                            begin.rowsId(),
                            begin.rejectedId(),
                            decisionBuilder.nowMs(),
                            decisionBuilder.nowMs(),
                            0,
                            0,
                            begin.isLatest(),
                            new TreeMap<>(),
                            Set.of())));
            decisionBuilder.emit(
                    new TableEvent.ColumnsSet(begin.rowsId(), TableVersion.FIRST_SCHEMA, TableColumns.FIRST));
            decisionBuilder.emit(
                    new TableEvent.ColumnsSet(begin.rejectedId(), TableVersion.FIRST_SCHEMA, TableColumns.REJECTED));
        }
        return Outcome.done(table(begin.topic()).orElseThrow());
    }

    /** A change to a table, which returns an error if it cannot be applied. */
    @FunctionalInterface
    private interface Change {
        Optional<String> to(TableCommit commit);
    }

    private Outcome<TopicTable> changed(DecisionBuilder<TableEvent> decisionBuilder, TopicId topic, Change change) {
        Optional<TopicTable> table = table(topic);
        if (table.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_ID, "Topic " + topic + " has no table.");
        }
        Optional<String> refusal = change.to(new TableCommit(decisionBuilder, table.get()));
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
    public Decision<TableEvent> fire(TimerKey timer, long nowMs) {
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
        TableState book = books.computeIfAbsent(uuid, TableState::new);
        book.apply(event);
        if (book.isEmpty()) {
            books.remove(uuid);
        }
    }

    @Override
    public Decision<TableEvent> loaded(long nowMs) {
        return new DecisionBuilder<>(nowMs, this::apply).decision();
    }
}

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
import io.millrace.feature.iceberg.coordinator.TableCommand.Adopt;
import io.millrace.feature.iceberg.coordinator.TableCommand.Append;
import io.millrace.feature.iceberg.coordinator.TableCommand.CleanUp;
import io.millrace.feature.iceberg.coordinator.TableCommand.CreateTable;
import io.millrace.feature.iceberg.coordinator.TableCommand.Drop;
import io.millrace.feature.iceberg.coordinator.TableCommand.FindTable;
import io.millrace.feature.iceberg.coordinator.TableCommand.ListTables;
import io.millrace.feature.iceberg.coordinator.TableCommand.Release;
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
import java.util.function.Consumer;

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
        decisionBuilder.respond(replyTo, handle(decisionBuilder, (TableCommand<R>) command));
        return decisionBuilder.build();
    }

    @SuppressWarnings("unchecked") // Each handler below returns the result type of its command.
    private <R> R handle(DecisionBuilder<TableEvent> decisionBuilder, TableCommand<R> command) {
        return switch (command) {
            case FindTable find -> (R) table(find.topic());
            case CreateTable begin -> (R) createTable(decisionBuilder, begin);
            case Append append -> (R) applyChange(decisionBuilder, append.topic(), commit -> commit.append(append));
            case SkipOffsets skip ->
                (R) applyChange(decisionBuilder, skip.topic(), commit -> {
                    commit.skip(skip.startOffsets());
                    return Optional.empty();
                });
            case SetExpectedColumns expect ->
                (R) applyChange(decisionBuilder, expect.topic(), commit -> {
                    commit.setExpectedColumns(expect);
                    return Optional.empty();
                });
            case Replace replace ->
                (R) applyChange(decisionBuilder, replace.topic(), commit -> commit.replace(replace));
            case CleanUp tidy ->
                (R) applyChange(decisionBuilder, tidy.topic(), commit -> {
                    new TableCleanup(decisionBuilder, commit).cleanUp(tidy);
                    return Optional.empty();
                });
            case Drop drop -> (R) drop(decisionBuilder, drop.topic());
            case Adopt adopt -> (R) adopt(decisionBuilder, adopt);
            case Release release -> (R) Boolean.valueOf(release(decisionBuilder, release));
            case ListTables _ -> (R) all();
        };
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

    /** Returns why a topic cannot have a table with a name in this shard. */
    private Optional<String> admissionError(TopicId topic, String name) {
        if (topics.entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(topic) && other.getValue().name().equals(name))) {
            return Optional.of("Table " + name
                    + " already exists and belongs to a deleted topic with the same name. Drop it first: millrace"
                    + " table drop " + name);
        }
        return topics.containsKey(topic) || topics.size() < MAX_TABLES
                ? Optional.empty()
                : Optional.of("Cannot create table " + name + ": its partition of __tables already has the maximum of "
                        + MAX_TABLES + " tables. Drop tables that are no longer needed: millrace table drop NAME");
    }

    private Outcome<TopicTable> createTable(DecisionBuilder<TableEvent> decisionBuilder, CreateTable createTable) {
        Optional<String> error = admissionError(createTable.topic(), createTable.name());
        if (error.isPresent()) {
            return Outcome.refused(Reason.INVALID_REQUEST, error.get());
        }
        TableHead existing = topics.get(createTable.topic());
        if (existing != null && !existing.name().equals(createTable.name())) {
            return Outcome.refused(Reason.INVALID_REQUEST, Adopt.describePending(existing.name(), createTable.name()));
        }
        if (existing == null) {
            decisionBuilder.emit(new TableEvent.TopicSet(
                    createTable.topic(),
                    new TableHead(
                            createTable.name(),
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
        clear(decisionBuilder, table.get().head());
        decisionBuilder.emit(new TableEvent.TopicSet(topic, null));
        return Outcome.done(table.get());
    }

    private void clear(DecisionBuilder<TableEvent> decisionBuilder, TableHead head) {
        for (String uuid : List.of(head.rows(), head.rejected())) {
            TableVersion version = version(head, uuid);
            version.files()
                    .forEach(file -> decisionBuilder.emit(
                            new TableEvent.FileSet(uuid, file.file().name(), null)));
            version.snapshots()
                    .forEach(snapshot ->
                            decisionBuilder.emit(new TableEvent.SnapshotSet(uuid, snapshot.sequence(), null)));
            version.schemas().keySet().forEach(id -> decisionBuilder.emit(new TableEvent.ColumnsSet(uuid, id, null)));
        }
    }

    private Outcome<TopicTable> adopt(DecisionBuilder<TableEvent> decisionBuilder, Adopt adopt) {
        TableHead head = adopt.head();
        Optional<String> error = admissionError(adopt.topic(), head.name());
        if (error.isPresent()) {
            return Outcome.refused(Reason.INVALID_REQUEST, error.get());
        }
        TableHead existing = topics.get(adopt.topic());
        if (existing == null) {
            // A large table takes several appends, so an earlier attempt may have left a part. The head comes last.
            clear(decisionBuilder, head);
            adopt.contents().forEach(decisionBuilder::emit);
            decisionBuilder.emit(new TableEvent.TopicSet(adopt.topic(), head));
        } else if (existing.rows().equals(head.rows())) {
            decisionBuilder.emit(new TableEvent.TopicSet(adopt.topic(), existing.withName(head.name())));
        } else {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Topic " + head.name() + " has a second table, " + existing.name()
                            + ". Drop one of the two: millrace table drop NAME");
        }
        return Outcome.done(table(adopt.topic()).orElseThrow());
    }

    private boolean release(DecisionBuilder<TableEvent> decisionBuilder, Release release) {
        TableHead head = topics.get(release.topic());
        return head != null
                && head.name().equals(release.oldName())
                && drop(decisionBuilder, release.topic()) instanceof Outcome.Done<?>;
    }

    @Override
    public Decision<TableEvent> onTimer(TimerKey timer, long nowMs) {
        throw new IllegalArgumentException("unexpected timer in the table coordinator: " + timer);
    }

    @Override
    public void apply(TableEvent event) {
        switch (event) {
            case TableEvent.TopicSet set -> {
                if (set.head() == null) {
                    topics.remove(set.topic());
                } else {
                    topics.put(set.topic(), set.head());
                }
            }
            case TableEvent.ColumnsSet set -> update(set.table(), state -> state.apply(set));
            case TableEvent.SnapshotSet set -> update(set.table(), state -> state.apply(set));
            case TableEvent.FileSet set -> update(set.table(), state -> state.apply(set));
        }
    }

    private void update(String uuid, Consumer<TableState> change) {
        TableState book = tableStates.computeIfAbsent(uuid, TableState::new);
        change.accept(book);
        if (book.isEmpty()) {
            tableStates.remove(uuid);
        }
    }

    @Override
    public Decision<TableEvent> onLoaded(long nowMs) {
        return new DecisionBuilder<>(nowMs, this::apply).build();
    }
}

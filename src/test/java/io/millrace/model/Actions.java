package io.millrace.model;

import io.millrace.model.change.AddPartition;
import io.millrace.model.change.CleanupPolicy;
import io.millrace.model.change.Create;
import io.millrace.model.change.DeleteRecords;
import io.millrace.model.change.DeleteUnknownGroups;
import io.millrace.model.change.Hold;
import io.millrace.model.change.Idle;
import io.millrace.model.change.PartialUpload;
import io.millrace.model.change.Purge;
import io.millrace.model.change.Reassign;
import io.millrace.model.change.RebuildReplica;
import io.millrace.model.change.Restore;
import io.millrace.model.change.Retain;
import io.millrace.model.change.Tier;
import io.millrace.model.cluster.Action;
import io.millrace.model.disk.Squeeze;
import io.millrace.model.read.BrokenViewRead;
import io.millrace.model.read.GroupRead;
import io.millrace.model.read.HttpGroupRead;
import io.millrace.model.read.HttpRead;
import io.millrace.model.read.MirrorRead;
import io.millrace.model.read.Replay;
import io.millrace.model.read.ReplicaRead;
import io.millrace.model.read.SearchRead;
import io.millrace.model.read.ShareRead;
import io.millrace.model.read.StreamRead;
import io.millrace.model.read.TableRead;
import io.millrace.model.read.TimeLookup;
import io.millrace.model.read.ViewRead;
import io.millrace.model.write.IdempotentWrite;
import io.millrace.model.write.OldTransaction;
import io.millrace.model.write.Overwrite;
import io.millrace.model.write.PlainWrite;
import io.millrace.model.write.ReadProcessWrite;
import io.millrace.model.write.Redrive;
import io.millrace.model.write.Schedule;
import io.millrace.model.write.Tombstone;
import io.millrace.model.write.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Lists all actions, and draws sequences of them. */
final class Actions {
    private static final int STEPS = 40;
    private static final int STEP_SEEDS = 1_000;

    /**
     * Each sequence uses only some of the actions, so that these meet often.
     *
     * @param percent the share of the sequences that use the action
     * @param weight its relative frequency in those
     */
    private record Listed(String name, int percent, int weight, Action action) {}

    private static final List<Listed> WRITES_AND_CHANGES = List.of(
            new Listed("write", 100, 10, new IdempotentWrite()),
            new Listed("plain", 40, 3, new PlainWrite()),
            new Listed("overwrite", 40, 2, new Overwrite()),
            new Listed("tombstone", 50, 4, new Tombstone()),
            new Listed("transaction", 60, 8, new Transaction()),
            new Listed("old-transaction", 40, 6, new OldTransaction()),
            new Listed("pipeline", 25, 3, new ReadProcessWrite()),
            new Listed("schedule", 20, 2, new Schedule()),
            new Listed("create", 20, 1, new Create()),
            new Listed("restore", 40, 3, new Restore()),
            new Listed("purge", 20, 1, new Purge()),
            new Listed("hold", 30, 3, new Hold()),
            new Listed("squeeze", 10, 1, new Squeeze()),
            new Listed("policy", 40, 2, new CleanupPolicy()),
            new Listed("retain", 30, 2, new Retain()),
            new Listed("delete-records", 35, 2, new DeleteRecords()),
            new Listed("tier", 55, 2, new Tier()),
            new Listed("partial-upload", 30, 1, new PartialUpload()),
            new Listed("idle", 100, 2, new Idle()),
            new Listed("add-partition", 35, 2, new AddPartition()),
            new Listed("reassign", 50, 4, new Reassign()),
            new Listed("rebuild-replica", 30, 2, new RebuildReplica()),
            new Listed("delete-groups", 20, 1, new DeleteUnknownGroups()));

    private static final List<Listed> READS = List.of(
            new Listed("replicas", 100, 2, new ReplicaRead()),
            new Listed("group", 25, 2, new GroupRead()),
            new Listed("replay", 20, 1, new Replay()),
            new Listed("share", 25, 2, new ShareRead("none")),
            new Listed("share-by-key", 20, 2, new ShareRead("key")),
            new Listed("redrive", 20, 3, new Redrive()),
            new Listed("view", 20, 2, new ViewRead()),
            new Listed("broken-view", 10, 1, new BrokenViewRead()),
            new Listed("table", 15, 1, new TableRead()),
            new Listed("mirror", 15, 2, new MirrorRead()),
            new Listed("http", 25, 2, new HttpRead()),
            new Listed("http-group", 20, 2, new HttpGroupRead()),
            new Listed("stream", 20, 2, new StreamRead(false)),
            new Listed("group-stream", 15, 2, new StreamRead(true)),
            new Listed("search", 30, 2, new SearchRead()),
            new Listed("time", 40, 2, new TimeLookup()));

    private Actions() {}

    private static Stream<Listed> all() {
        return Stream.concat(WRITES_AND_CHANGES.stream(), READS.stream());
    }

    static List<String> names() {
        return all().map(Listed::name).toList();
    }

    static Action named(String name) {
        return all().filter(listed -> listed.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown action '" + name + "'. Use one of " + names()))
                .action();
    }

    /**
     * Draws a sequence that ends with each of its readers.
     *
     * @param only the actions to use, or empty to let the seed choose them
     */
    static List<Step> sequence(long seed, int restarts, List<String> only) {
        Random random = Action.random(seed);
        List<Listed> used = all().filter(listed ->
                        only.isEmpty() ? random.nextInt(100) < listed.percent() : only.contains(listed.name()))
                .toList();
        List<String> weighted = used.stream()
                .flatMap(listed -> Collections.nCopies(listed.weight(), listed.name()).stream())
                .toList();
        List<String> names = new ArrayList<>(List.of("create"));
        Stream.generate(() -> Action.oneOf(random, weighted)).limit(STEPS).forEach(names::add);
        for (int restart = 0; restart < restarts; restart++) {
            names.add(2 + random.nextInt(STEPS), Step.RESTART);
        }
        used.stream().filter(READS::contains).map(Listed::name).forEach(names::add);
        return names.stream()
                .map(name -> new Step(name, random.nextInt(STEP_SEEDS)))
                .toList();
    }
}

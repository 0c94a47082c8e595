package io.millrace.cluster.register;

import com.hazelcast.core.HazelcastInstance;
import io.millrace.metadata.log.NewerVersionException;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.InitialVoters;
import io.millrace.metadata.quorum.LegacyCpOrdering;
import io.millrace.metadata.quorum.Peers;
import io.millrace.metadata.quorum.QuorumLog;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link RegisterOrdering} to the real head register and runs CP maintenance. Created before the node that it
 * serves, and confined to that node's context after {@link #start}.
 */
public final class RegisterDriver implements HeadPort, LegacyCpOrdering.Factory {
    private static final int PROXY_THREADS = 2;
    private static final long PROXY_BLOCKED_HOURS = 24;
    private static final long UPKEEP_TICKS = 5;

    private final int nodeId;
    private final HazelcastInstance hazelcast;
    private final int cpMemberCount;
    private final InitialVoters initialVoters;
    private final RandomGenerator random;
    private final BooleanSupplier allKnowElections;
    private final Consumer<String> wantRestart;
    private final Consumer<NewerVersionException> onNewer;
    private @Nullable RegisterOrdering way;
    private @Nullable HeadRegister head;
    private @Nullable CpMemberReconciler upkeep;
    private Consumer<Turn> turns = turn -> {};
    private long nowMs;
    private long ticks;

    /** A task that runs on the node's context and may fail to write the metadata log. */
    @FunctionalInterface
    public interface Turn {
        void run() throws IOException;
    }

    /**
     * Creates a driver without starting it.
     *
     * @param allKnowElections whether all members support leader election
     * @param wantRestart called with the reason, as a sentence fragment, when this broker can recover only by
     *     restarting
     * @param onNewer called for an entry that this version does not support
     */
    public RegisterDriver(
            int nodeId,
            HazelcastInstance hazelcast,
            int cpMemberCount,
            InitialVoters initialVoters,
            RandomGenerator random,
            BooleanSupplier allKnowElections,
            Consumer<String> wantRestart,
            Consumer<NewerVersionException> onNewer) {
        this.nodeId = nodeId;
        this.hazelcast = hazelcast;
        this.cpMemberCount = cpMemberCount;
        this.initialVoters = initialVoters;
        this.random = random;
        this.allKnowElections = allKnowElections;
        this.wantRestart = wantRestart;
        this.onNewer = onNewer;
    }

    @Override
    public LegacyCpOrdering create(QuorumLog keeper, Peers peers) {
        RegisterOrdering made = new RegisterOrdering(
                nodeId,
                initialVoters,
                keeper,
                peers,
                this,
                random,
                allKnowElections,
                ElectionSwitchover.SETTLED_MS,
                this::obstacle);
        way = made;
        return made;
    }

    /**
     * Starts maintaining the CP subsystem.
     *
     * @param onAnswer runs the task that handles a response from the register
     */
    public void start(Vertx vertx, Context context, Consumer<Turn> onAnswer) {
        WorkerExecutor proxies = vertx.createSharedWorkerExecutor(
                "millrace-cp-proxies-" + nodeId, PROXY_THREADS, PROXY_BLOCKED_HOURS, TimeUnit.HOURS);
        head = new HeadRegister(hazelcast, context, proxies, onNewer);
        upkeep = new CpMemberReconciler(hazelcast, context, cpMemberCount, wantRestart);
        turns = onAnswer;
    }

    /** Called on each tick while the register is still needed. */
    public void tick(long now) {
        nowMs = now;
        if (ticks++ % UPKEEP_TICKS == 0) {
            started(upkeep).tick(now);
        }
    }

    /** Called when the membership changes. */
    public void onMembers(long now) {
        started(upkeep).onMembers(now);
    }

    /** The register cannot respond without the CP subsystem. */
    private String obstacle() {
        return started(upkeep).obstacle();
    }

    @Override
    public void read() {
        answer(started(head).read());
    }

    @Override
    public void swap(Optional<EntryId> expected, Entry update) {
        answer(started(head).swap(expected, update));
    }

    private void answer(Future<HeadRegisterResult> asked) {
        asked.onSuccess(answer -> {
            started(upkeep).onHead(!(answer instanceof HeadRegisterResult.Unknown), nowMs);
            turns.accept(() -> started(way).onHead(answer));
        });
    }

    private static <T> T started(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the CP register driver has not been started");
        }
        return part;
    }
}

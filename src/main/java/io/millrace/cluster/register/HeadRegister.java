package io.millrace.cluster.register;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicReference;
import io.millrace.cluster.register.HeadRegisterResult.Empty;
import io.millrace.cluster.register.HeadRegisterResult.Holds;
import io.millrace.cluster.register.HeadRegisterResult.Lost;
import io.millrace.cluster.register.HeadRegisterResult.Swapped;
import io.millrace.cluster.register.HeadRegisterResult.Unknown;
import io.millrace.metadata.log.NewerVersionException;
import io.millrace.metadata.log.QuorumCodec;
import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The head register: one {@code IAtomicReference} in the CP subsystem, wrapped with timeouts. Confined to the store's
 * context.
 *
 * <p>Once the register has lost its majority, Hazelcast's calls can block or hang far beyond any timeout. Every call is
 * therefore asynchronous, the proxy is fetched on a dedicated worker with one fetch at a time, and late results are
 * treated as unknown. An unresponsive proxy is discarded, because a reset may have destroyed its register without any
 * notification.
 */
final class HeadRegister {
    private static final String NAME = "millrace-head";
    private static final long DEADLINE_MS = 1_500;

    private final HazelcastInstance hazelcast;
    private final Context context;
    private final WorkerExecutor proxies;
    private @Nullable Future<IAtomicReference<byte[]>> proxy;
    private @Nullable Value last;
    private final Consumer<NewerVersionException> onNewer;

    /** An entry and its exact bytes in the register, which a compare-and-set must present. */
    private static final class Value {
        final EntryId stamp;
        final byte[] bytes;

        Value(EntryId entryId, byte[] bytes) {
            this.stamp = entryId;
            this.bytes = bytes;
        }
    }

    /**
     * Creates a client for the register.
     *
     * @param context the context on which results are delivered
     * @param proxies the worker for fetching a proxy, which may block
     * @param onNewer called for an entry that this version does not support
     */
    HeadRegister(
            HazelcastInstance hazelcast,
            Context context,
            WorkerExecutor proxies,
            Consumer<NewerVersionException> onNewer) {
        this.hazelcast = hazelcast;
        this.context = context;
        this.proxies = proxies;
        this.onNewer = onNewer;
    }

    /** Reads the register. The future never fails. */
    Future<HeadRegisterResult> read() {
        return reference()
                .compose(reference -> Future.fromCompletionStage(reference.getAsync(), context)
                        .timeout(DEADLINE_MS, TimeUnit.MILLISECONDS))
                .map(this::decode)
                .recover(this::unknown);
    }

    /** Replaces the register's entry by compare-and-set. The future never fails. */
    Future<HeadRegisterResult> swap(Optional<EntryId> expected, Entry update) {
        Value held = last;
        if (expected.isEmpty()) {
            return exchange(null, update);
        }
        if (held != null && held.stamp.equals(expected.get())) {
            return exchange(held.bytes, update);
        }
        return read().compose(answer ->
                answer instanceof Holds holds && holds.entry().id().equals(expected.get())
                        ? swap(expected, update)
                        : Future.succeededFuture(answer instanceof Unknown ? answer : new Lost()));
    }

    private Future<HeadRegisterResult> exchange(byte @Nullable [] expected, Entry update) {
        byte[] bytes;
        try {
            bytes = QuorumCodec.encode(update);
        } catch (IOException unencodable) {
            return unknown(unencodable);
        }
        return reference()
                .compose(reference -> Future.fromCompletionStage(compareAndSet(reference, expected, bytes), context)
                        .timeout(DEADLINE_MS, TimeUnit.MILLISECONDS))
                .map(done -> {
                    last = done ? new Value(update.id(), bytes) : null;
                    return done ? new Swapped() : (HeadRegisterResult) new Lost();
                })
                .recover(this::unknown);
    }

    @SuppressWarnings("NullAway") // an IAtomicReference holds null until it is first set
    private static CompletionStage<Boolean> compareAndSet(
            IAtomicReference<byte[]> reference, byte @Nullable [] expected, byte[] update) {
        return reference.compareAndSetAsync(expected, update);
    }

    private HeadRegisterResult decode(byte @Nullable [] bytes) {
        if (bytes == null) {
            last = null;
            return new Empty();
        }
        try {
            Entry entry = QuorumCodec.decodeEntry(bytes);
            last = new Value(entry.id(), bytes);
            return new Holds(entry);
        } catch (NewerVersionException newer) {
            onNewer.accept(newer);
            return new Unknown(String.valueOf(newer.getMessage()));
        } catch (IOException damaged) {
            return new Unknown(String.valueOf(damaged.getMessage()));
        }
    }

    private Future<HeadRegisterResult> unknown(Throwable failure) {
        Future<IAtomicReference<byte[]>> asked = proxy;
        if (asked != null && asked.isComplete()) {
            proxy = null;
        }
        return Future.succeededFuture(new Unknown("the CP register is not responding ("
                + failure.getClass().getSimpleName() + "): " + failure.getMessage()));
    }

    private Future<IAtomicReference<byte[]>> reference() {
        Future<IAtomicReference<byte[]>> present = proxy;
        if (present == null || present.failed()) {
            present = proxies.executeBlocking(() -> hazelcast.getCPSubsystem().<byte[]>getAtomicReference(NAME));
            proxy = present;
        }
        return present.isComplete() ? present : present.timeout(DEADLINE_MS, TimeUnit.MILLISECONDS);
    }
}

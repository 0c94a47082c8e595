package io.millrace.feature.backup.source;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.backup.source.BackupMessages.Part;
import io.millrace.feature.backup.source.BackupMessages.Phase;
import io.millrace.feature.backup.source.BackupMessages.Range;
import io.millrace.feature.backup.source.BackupMessages.Step;
import io.millrace.http.ApiReply;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Takes the snapshots of all brokers as of one instant, and relays their files. A standalone broker is a cluster of one. Stateless. */
final class BackupCoordinator {
    private static final long TIMEOUT_MS = 12_000;
    private static final long BARRIER_TIMEOUT_MS = 3_000;
    private static final long COMMIT_TIMEOUT_MS = 5_000;

    /** Quorum messages share the connection, and wait behind what is in flight. */
    private static final int RELAYED_BYTES = 256 << 10;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final PeerCalls peers;
    private final LocalSnapshots local;

    BackupCoordinator(FeatureContext context, PeerCalls peers, LocalSnapshots local) {
        this.context = context;
        this.broker = context.broker();
        this.peers = peers;
        this.local = local;
    }

    /** Fails with a {@link RequestRejectedException}. */
    Future<Assembly.Backup> begin(boolean withSecrets, Set<String> corrupt) {
        boolean standalone = broker.config().cluster().isStandalone();
        String id = local.newId();
        return confirmedImage().compose(before -> {
            Set<Integer> needed = new HashSet<>(Set.of(broker.nodeId()));
            before.topicsById().values().forEach(topic -> needed.addAll(topic.leaders()));
            Set<Integer> asked = new HashSet<>(before.reachableNodeIds());
            asked.addAll(needed);
            Step hold = new Step(id, Phase.HOLD, corrupt);
            long holdMs = standalone ? TIMEOUT_MS : Barrier.HOLD_TIMEOUT_MS;
            return each(asked, needed, node -> peers.call(node, BackupMessages.STEP, hold, holdMs))
                    .compose(held -> each(held.keySet(), needed, node -> step(node, id, Phase.PAUSE)))
                    .compose(paused -> each(paused.keySet(), needed, node -> step(node, id, Phase.RESUME)))
                    .compose(resumed -> assemble(id, resumed.keySet(), needed, withSecrets, corrupt))
                    .onFailure(failed -> send(asked, id, Phase.END));
        });
    }

    private Future<Assembly.Backup> assemble(
            String id, Set<Integer> nodes, Set<Integer> needed, boolean withSecrets, Set<String> corrupt) {
        return confirmedImage()
                .compose(after -> each(nodes, needed, node -> peers.call(node, BackupMessages.LIST, id, TIMEOUT_MS))
                        .compose((Map<Integer, Part> parts) -> local.with(
                                id,
                                own -> new Assembly(broker, local, own, parts).run(id, after, withSecrets, corrupt))))
                .map(BackupCoordinator::valueOf);
    }

    /** Only a commit proves that this broker's metadata is current, and thus that the leaders which it names have not been replaced. */
    private Future<ClusterImage> confirmedImage() {
        if (broker.config().cluster().isStandalone()) {
            return Future.succeededFuture(broker.resources().store().state().image());
        }
        return context.controller()
                .submit(state -> new Decision<>(List.of(FeatureLevelDecisions.noOpChange(state)), state.image()))
                .timeout(COMMIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .otherwise(late -> Outcome.refused(
                        Reason.TIMED_OUT,
                        "Broker " + broker.nodeId()
                                + " cannot reach a majority of the metadata quorum. See 'millrace cluster status'."))
                .map(BackupCoordinator::valueOf);
    }

    /** Returns the responses by broker. Fails if one of the needed brokers has none. */
    private static <R> Future<Map<Integer, R>> each(
            Collection<Integer> nodes, Set<Integer> needed, Function<Integer, Future<Outcome<R>>> call) {
        Map<Integer, Future<Optional<R>>> calls = new TreeMap<>();
        nodes.forEach(node -> calls.put(
                node,
                call.apply(node)
                        .map(outcome -> needed.contains(node)
                                ? Optional.of(valueOf(outcome))
                                : outcome.fold(Optional::of, error -> Optional.empty()))));
        return PeerCalls.gather(nodes, node -> calls.getOrDefault(node, Future.succeededFuture(Optional.empty())));
    }

    private Future<Outcome<Boolean>> step(int node, String id, Phase phase) {
        long timeoutMs = phase == Phase.PAUSE ? BARRIER_TIMEOUT_MS : TIMEOUT_MS;
        return peers.call(node, BackupMessages.STEP, new Step(id, phase, Set.of()), timeoutMs);
    }

    /** Sends a step whose failure needs no reaction: a broker ends an idle snapshot itself, and a read finds out that one is gone. */
    void send(Collection<Integer> nodes, String id, Phase phase) {
        nodes.forEach(node -> step(node, id, phase));
    }

    Future<ApiReply> read(int node, Range range) {
        return node == broker.nodeId()
                ? local.reply(range).map(BackupCoordinator::valueOf)
                : relay(node, range, Buffer.buffer(range.length()))
                        .map(body -> ApiReply.of(200, BackupResource.BINARY, body));
    }

    /** Asks for one part at a time, because the command has several requests in flight. */
    private Future<Buffer> relay(int node, Range range, Buffer body) {
        int done = body.length();
        if (done >= range.length()) {
            return Future.succeededFuture(body);
        }
        Range part = new Range(
                range.id(), range.file(), range.position() + done, Math.min(RELAYED_BYTES, range.length() - done));
        return peers.call(node, BackupMessages.READ, part, TIMEOUT_MS)
                .map(BackupCoordinator::valueOf)
                .compose(bytes -> relay(
                        node,
                        range,
                        body.appendBytes(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining())));
    }

    Future<Long> checksum(int node, Range range) {
        return peers.call(node, BackupMessages.CHECKSUM, range, TIMEOUT_MS).map(BackupCoordinator::valueOf);
    }

    /** Anything but a broken disk or an offline partition may pass, so the command takes another snapshot. */
    private static <T> T valueOf(Outcome<T> outcome) {
        return outcome.orElseThrow((OperationError error) -> error.reason() == Reason.STORAGE_ERROR
                        || error.reason() == Reason.ILLEGAL_STATE
                ? new RequestRejectedException(Problems.of(error))
                : new RequestRejectedException(ProblemCode.RETRIABLE, EmbeddedMessage.asSentence(error.message())));
    }
}

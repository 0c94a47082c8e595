package io.millrace.kafka.api.data;

import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.ClusterImage;
import io.millrace.monitoring.clients.TopicActivity;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * Fetch (key 1), versions 4-18: v5 adds the log start offset, v7 sessions (KIP-227), v9 the current leader epoch
 * (KIP-320), v10 zstd, v11 the rack for follower fetching (KIP-392); v12 is flexible and detects divergence (KIP-595),
 * v13 uses topic IDs (KIP-516), v15 moves the replica's identity (KIP-903), v16 adds leader hints (see {@link
 * HintedFetchHandler}), v17 and v18 are for replicas.
 *
 * <p>Differs from Kafka: negative sizes count as 0 instead of being an error; an unknown isolation level is
 * INVALID_REQUEST; a replica fetch gets NOT_LEADER_OR_FOLLOWER for every partition, because followers use a separate
 * protocol. The zero topic ID is UNKNOWN_TOPIC_ID for its partitions only, as in Produce; Kafka 4.4 fails the whole
 * request or never responds.
 */
final class FetchHandler implements ApiHandler<FetchRequestData, FetchResponseData> {
    private static final short OLD_KAFKA_PYTHON_VERSION = 4;
    private static final short RACK_SINCE = 11;
    private static final short TOPIC_IDS_SINCE = 13;

    private final AuthorizedFetch service;
    private final FetchSessionCache sessions;
    private final int maxBytes;

    FetchHandler(AuthorizedFetch service, FetchSessionCache sessions, int maxBytes) {
        this.service = service;
        this.sessions = sessions;
        this.maxBytes = maxBytes;
    }

    @Override
    public Future<FetchResponseData> handle(RequestContext context, FetchRequestData request) {
        boolean byId = context.apiVersion() >= TOPIC_IDS_SINCE;
        FetchMetadata metadata = new FetchMetadata(request.sessionId(), request.sessionEpoch());
        if (!metadata.isFull()) {
            return continueSession(context, request, metadata);
        }
        if (metadata.sessionId() != FetchMetadata.INVALID_SESSION_ID) {
            sessions.remove(metadata.sessionId());
        }
        FetchSession session = new FetchSession(byId);
        session.update(request);
        boolean keep = metadata.epoch() == FetchMetadata.INITIAL_EPOCH;
        return fetch(context, request, session)
                .map(answer -> answer.buildFull(session).setSessionId(keep ? cacheSession(session) : 0));
    }

    /** Releases the new session first, because the client may use the ID as soon as it has it. */
    private int cacheSession(FetchSession session) {
        session.release(FetchMetadata.INITIAL_EPOCH);
        return sessions.add(session);
    }

    private Future<FetchResponseData> continueSession(
            RequestContext context, FetchRequestData request, FetchMetadata metadata) {
        Optional<FetchSession> found = sessions.find(metadata.sessionId());
        if (found.isEmpty()) {
            return reject(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        FetchSession session = found.get();
        if (session.isEpochMismatch(metadata.epoch())) {
            return reject(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.usesTopicIds() != (context.apiVersion() >= TOPIC_IDS_SINCE)) {
            return reject(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        if (!session.claim(metadata.epoch())) {
            return reject(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        session.update(request);
        sessions.touch(metadata.sessionId());
        return fetch(context, request, session)
                .map(answer -> answer.buildIncremental(session).setSessionId(metadata.sessionId()))
                .onComplete(ended -> session.release(metadata.epoch()));
    }

    private static Future<FetchResponseData> reject(Errors error) {
        return Future.succeededFuture(new FetchResponseData().setErrorCode(error.code()));
    }

    private Future<FetchResponseBuilder> fetch(RequestContext context, FetchRequestData request, FetchSession session) {
        List<FetchTarget> targets = session.targets();
        Optional<Errors> refusal = rejection(context, request);
        if (refusal.isPresent()) {
            return Future.succeededFuture(FetchResponseBuilder.rejected(targets, refusal.get()));
        }
        FetchIsolation isolation = request.isolationLevel() == IsolationLevel.READ_COMMITTED.id()
                ? FetchIsolation.LAST_STABLE_OFFSET
                : FetchIsolation.HIGH_WATERMARK;
        int answerBytes = Math.min(Math.max(0, request.maxBytes()), maxBytes);
        List<PartitionRead> reads = new ArrayList<>(targets.size());
        ClusterImage image = service.cluster().image();
        for (FetchTarget target : targets) {
            target.resolve(image);
            reads.add(target.read());
        }
        FetchCommand command = new FetchCommand(
                isolation,
                Math.min(request.minBytes(), answerBytes),
                answerBytes,
                Math.max(0, request.maxWaitMs()),
                reads,
                context.apiVersion() >= RACK_SINCE ? Optional.of(request.rackId()) : Optional.empty(),
                purpose(context),
                isLagCheck(context) ? ReaderId.MONITOR : ReaderId.of(context.clientAddress()));
        Future<List<Outcome<FetchedPartition>>> outcomes = reads.isEmpty()
                ? Future.succeededFuture(List.of())
                : service.fetch(context.access(), session.usesTopicIds(), targets, command);
        return outcomes.map(found -> {
            IsolatedBroker.redirectIfRejected(context, found);
            return FetchResponseBuilder.of(targets, found, isolation, session.usesTopicIds());
        });
    }

    private static boolean isLagCheck(RequestContext context) {
        return context.clientId().equals(TopicActivity.LAG_CHECK_CLIENT_ID);
    }

    /** kafka-python before 2.0.3 does not know control batches. Only its default client ID identifies it. */
    private static FetchPurpose purpose(RequestContext context) {
        if (isLagCheck(context)) {
            return FetchPurpose.VIEW; // Like a view's scan, a lag check is not counted as a read.
        }
        return context.apiVersion() <= OLD_KAFKA_PYTHON_VERSION
                        && context.clientId().startsWith("kafka-python-")
                ? FetchPurpose.CLIENT_WITHOUT_CONTROL_BATCHES
                : FetchPurpose.CLIENT;
    }

    private static Optional<Errors> rejection(RequestContext context, FetchRequestData request) {
        if (FetchRequest.isValidBrokerId(FetchRequest.replicaId(request))) {
            return Optional.of(
                    context.access().allowsOnCluster(Operation.CLUSTER_ACTION)
                            ? Errors.NOT_LEADER_OR_FOLLOWER
                            : Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        byte isolation = request.isolationLevel();
        boolean known =
                isolation == IsolationLevel.READ_UNCOMMITTED.id() || isolation == IsolationLevel.READ_COMMITTED.id();
        return known ? Optional.empty() : Optional.of(Errors.INVALID_REQUEST);
    }
}

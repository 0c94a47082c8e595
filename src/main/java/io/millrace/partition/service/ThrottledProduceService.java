package io.millrace.partition.service;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/**
 * Delays produce responses when disk space is low, for producers that cannot be sent a throttle time as Kafka clients
 * can. Stateless and thread-safe.
 */
public final class ThrottledProduceService implements ProduceService {
    private final ProduceService appends;
    private final Vertx vertx;

    public ThrottledProduceService(ProduceService appends, Vertx vertx) {
        this.appends = appends;
        this.vertx = vertx;
    }

    @Override
    public Future<List<Outcome<AppendReply>>> append(
            List<AppendCommand> commands, Optional<TransactionScope> transaction, short acks, int timeoutMs) {
        return appends.append(commands, transaction, acks, timeoutMs).compose(replies -> {
            long pauseMs = throttleTimeMs(commands);
            boolean refused = replies.stream().noneMatch(Outcome.Done.class::isInstance);
            return pauseMs == 0 || refused ? Future.succeededFuture(replies) : delayResponse(pauseMs, replies);
        });
    }

    private Future<List<Outcome<AppendReply>>> delayResponse(long throttleTimeMs, List<Outcome<AppendReply>> replies) {
        Promise<List<Outcome<AppendReply>>> answer = Promise.promise();
        vertx.setTimer(throttleTimeMs, over -> answer.complete(replies));
        return answer.future();
    }

    @Override
    public long throttleTimeMs(List<AppendCommand> commands) {
        return appends.throttleTimeMs(commands);
    }
}

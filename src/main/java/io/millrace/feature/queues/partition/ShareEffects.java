package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.group.command.DeleteShareState;
import io.millrace.coordinator.group.command.InitializeShareState;
import io.millrace.coordinator.group.command.ShareStateDeleted;
import io.millrace.coordinator.group.command.ShareStateInitialized;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.coordinator.runtime.ServingShard;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Initializes and deletes share-partition state on behalf of the group coordinator, and reports the results back to it.
 * Thread-safe because it has no state.
 */
public final class ShareEffects implements Effects {
    private final Supplier<ShareStateStore> states;
    private final Effects others;

    /**
     * Creates a handler that sends share group effects to the state store, which is resolved lazily.
     *
     * @param others handles all other effects of the group coordinator
     */
    public ShareEffects(Supplier<ShareStateStore> states, Effects others) {
        this.states = states;
        this.others = others;
    }

    @Override
    public void execute(Effect effect, ServingShard shard) {
        if (effect instanceof InitializeShareState initialize) {
            initialize(initialize)
                    .onSuccess(refusal -> shard.submit(
                            new ShareStateInitialized(initialize.groupId(), initialize.topics(), refusal)));
        } else if (effect instanceof DeleteShareState forget) {
            each(keys(forget.groupId(), forget.topics()), ShareCommand.Delete::new)
                    .map(ShareEffects::firstError)
                    .onSuccess(refusal -> {
                        if (forget.answered()) {
                            shard.submit(new ShareStateDeleted(forget.groupId(), forget.topics(), refusal));
                        }
                    });
        } else {
            others.execute(effect, shard);
        }
    }

    /**
     * If the heap limit rejects some states, the others are deleted again, because the group would never learn of them.
     */
    private Future<Optional<OperationError>> initialize(InitializeShareState initialize) {
        List<ShareKey> keys = keys(initialize.groupId(), initialize.topics());
        return each(keys, key -> new ShareCommand.Initialize(key, 0, ShareState.UNSET))
                .compose(outcomes -> {
                    Optional<OperationError> refusal = firstError(outcomes);
                    if (refusal.filter(why -> why.reason() == Reason.POLICY_VIOLATION)
                            .isEmpty()) {
                        return Future.succeededFuture(refusal);
                    }
                    List<ShareKey> unused = IntStream.range(0, keys.size())
                            .filter(index -> outcomes.get(index) instanceof Outcome.Done<ShareState> done
                                    && done.value().startOffset() == ShareState.UNSET)
                            .mapToObj(keys::get)
                            .toList();
                    return each(unused, ShareCommand.Delete::new).map(refusal);
                });
    }

    private static List<ShareKey> keys(String groupId, List<SharedTopic> topics) {
        return topics.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(partition -> new ShareKey(groupId, topic.topicId(), partition)))
                .toList();
    }

    /** Sends a command for each partition, and returns the outcomes in the same order. */
    private Future<List<Outcome<ShareState>>> each(List<ShareKey> keys, Function<ShareKey, ShareCommand> command) {
        List<Future<Outcome<ShareState>>> sent =
                keys.stream().map(key -> states.get().send(command.apply(key))).toList();
        return Future.join(sent).map(done -> sent.stream().map(Future::result).toList());
    }

    private static Optional<OperationError> firstError(List<Outcome<ShareState>> outcomes) {
        return outcomes.stream()
                .filter(Outcome.Refused.class::isInstance)
                .findFirst()
                .map(outcome -> ((Outcome.Refused<ShareState>) outcome).error());
    }
}

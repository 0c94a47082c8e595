package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Below the 15 s that a node which stops has patience for. */
@Timeout(value = 12, unit = TimeUnit.SECONDS)
class BrokerLifecycleTest {
    private static final BrokerRegistration SELF = new BrokerRegistration(1, List.of(), Optional.empty());

    private final FakeCluster members = new FakeCluster();
    private ClusterState state = ClusterState.empty(-1);
    private final MajorityMonitor majority =
            new MajorityMonitor(members, () -> state.image(), new ProcessPauseDetector(new ManualClock(0), 5_000));
    private final Promise<Object> answer = Promise.promise();
    private final Unanswered metadata = new Unanswered();

    @Test
    void theLastNodeDoesNotWaitForAMajorityThatIsGone() {
        registerAndJoin(1, 2, 3);
        members.leave(2);
        members.leave(3);

        new BrokerLifecycle(BrokerConfig.defaults(), SELF).controlledShutdown(metadata, majority);

        assertThat(metadata.commands).hasValue(1);
    }

    @Test
    void stopsWaitingWhenTheOthersLeaveMeanwhile() {
        registerAndJoin(1, 2, 3);
        metadata.meanwhile = () -> {
            members.leave(2);
            members.leave(3);
        };

        new BrokerLifecycle(BrokerConfig.defaults(), SELF).controlledShutdown(metadata, majority);

        assertThat(majority.get()).isPresent();
    }

    @Test
    void leavesWhenItsLeadersMoved() {
        registerAndJoin(1, 2, 3);
        metadata.meanwhile = () -> answer.complete(true);

        new BrokerLifecycle(BrokerConfig.defaults(), SELF).controlledShutdown(metadata, majority);

        assertThat(majority.get()).isEmpty();
    }

    @Test
    void saysAgainThatItIsReadyAsLongAsThatWasRefused() {
        registerAndJoin(1, 2, 3);
        BrokerLifecycle lifecycle = new BrokerLifecycle(BrokerConfig.defaults(), SELF);
        Vertx vertx = Vertx.vertx();
        metadata.refusals.set(2);
        metadata.meanwhile = () -> {
            if (metadata.refusals.get() == 0) {
                lifecycle.onImage(MetadataDelta.between(state.image(), state.image()));
                answer.complete(true);
            }
        };

        lifecycle.awaitActive(vertx, metadata);
        vertx.close().await();

        assertThat(metadata.commands).hasValue(3);
    }

    private void registerAndJoin(int... nodes) {
        for (int node : nodes) {
            state = state.apply(
                    List.of(new BrokerRegistered(new BrokerRegistration(node, List.of(), Optional.empty()))));
            members.join(node, new UUID(node, node));
        }
    }

    /** Takes commands, and answers them only when the test does. */
    private final class Unanswered implements MetadataCommands {
        private final AtomicInteger commands = new AtomicInteger();
        private final AtomicInteger refusals = new AtomicInteger();
        private Runnable meanwhile = () -> {};

        @Override
        public <R> Future<Outcome<R>> submit(Command<R> command) {
            Decision<R> decision = command.decide(state);
            commands.incrementAndGet();
            meanwhile.run();
            if (refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                return Future.succeededFuture(Outcome.refused(Reason.TIMED_OUT, "No majority answered."));
            }
            return answer.future().map(any -> Outcome.done(decision.reply()));
        }
    }
}

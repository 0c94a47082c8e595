package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.FakeCluster;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StaleAclGuardTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private final ProcessPauseDetector processPauseDetector = new ProcessPauseDetector(clock, 5_000);
    private final FakeCluster members = new FakeCluster();
    private ClusterState state = ClusterState.empty(-1);
    private final MajorityMonitor majority = new MajorityMonitor(members, () -> state.image(), processPauseDetector);
    private boolean commits = true;
    private Future<Void> committed = Future.succeededFuture();

    private final MetadataCommands metadata = new MetadataCommands() {
        @Override
        public <R> Future<Outcome<R>> submit(Command<R> command) {
            return committed.map(done -> commits
                    ? Outcome.done(command.decide(state).reply())
                    : Outcome.refused(OperationError.Reason.SEPARATED, "no majority"));
        }
    };

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void aNodeThatWasCutOffDoubtsUntilItHasCommitted() {
        StaleAclGuard rights = among(3, true);
        members.leave(2);
        members.leave(3);
        assertThat(rights.get()).as("before the first look").isPresent();
        rights.check().await();
        assertThat(rights.get()).as("cut off").isPresent();

        commits = false;
        members.join(2, new UUID(2, 2));
        rights.check().await();
        assertThat(rights.get()).as("a member again").isPresent();

        commits = true;
        rights.check().await();
        assertThat(rights.get()).isEmpty();
    }

    @Test
    void refusedConnectionsDoNotProveThatTheAclsAreCurrent() {
        StaleAclGuard rights = among(3, true);
        members.stop(2);
        members.stop(3);

        rights.check().await();

        assertThat(rights.get()).isPresent();
    }

    @Test
    void halfOfTheNodesChangeNothingEither() {
        StaleAclGuard rights = among(2, true);
        members.leave(2);

        rights.check().await();

        assertThat(rights.get()).isEmpty();
    }

    @Test
    void aMajorityThatStopsLaterMayHaveChangedSomethingBefore() {
        StaleAclGuard rights = among(3, true);
        members.leave(2);
        members.leave(3);
        rights.check().await();
        clock.advanceMs(StaleAclGuard.GRACE_PERIOD_MS + 1);
        rights.check().await();

        members.stop(2);
        members.stop(3);
        rights.check().await();

        assertThat(rights.minorityError()).isPresent();
    }

    @Test
    void nodesThatTakeAMomentToStopHaveChangedNothing() {
        StaleAclGuard rights = among(3, true);
        members.leave(2);
        members.leave(3);
        for (int look = 0; look < 20; look++) {
            rights.check().await();
            clock.advanceMs(100);
        }

        members.stop(2);
        members.stop(3);
        rights.check().await();

        assertThat(rights.minorityError()).isEmpty();
    }

    @Test
    void aNodeThatStoodStillDoubtsFromItsFirstMomentUntilItHasCommitted() {
        StaleAclGuard rights = among(3, true);
        clock.advanceMs(12_000);
        assertThat(rights.get()).isPresent();
        rights.check().await();

        for (int second = 0; second < 7; second++) {
            processPauseDetector.tick();
            clock.advanceMs(1_000);
        }
        assertThat(majority.get()).isEmpty();
        assertThat(rights.get()).isPresent();

        rights.check().await();
        assertThat(rights.get()).isEmpty();
    }

    @Test
    void withoutUsersAndRulesThereIsNothingToDoubt() {
        StaleAclGuard rights = among(3, false);
        members.leave(2);
        members.leave(3);

        rights.check().await();

        assertThat(rights.get()).isEmpty();
    }

    @Test
    void knowsWithoutAclsWhetherAMajorityMayBeRunningElsewhere() {
        StaleAclGuard guard = among(3, false);
        members.leave(2);
        members.leave(3);
        guard.check().await();
        clock.advanceMs(StaleAclGuard.GRACE_PERIOD_MS + 1);
        guard.check().await();
        assertThat(guard.minorityError()).as("isolated").isPresent();

        members.join(2, new UUID(2, 2));
        for (int second = 0; second < 7; second++) {
            processPauseDetector.tick();
            clock.advanceMs(1_000);
        }
        guard.check().await();
        assertThat(guard.minorityError()).as("a member again").isEmpty();

        members.stop(2);
        members.stop(3);
        guard.check().await();
        assertThat(guard.minorityError()).as("the last running broker").isEmpty();
    }

    @Test
    void leadershipsStayUnconfirmedAfterAPauseUntilACommitHoweverLongThatTakes() {
        StaleAclGuard guard = among(3, false);
        commits = false;
        clock.advanceMs(12_000);
        assertThat(guard.staleMetadataError()).as("before the first check").isPresent();

        for (int second = 0; second < 60; second++) {
            processPauseDetector.tick();
            guard.check().await();
            clock.advanceMs(1_000);
        }

        assertThat(majority.get()).isEmpty();
        assertThat(guard.staleMetadataError()).isPresent();
        commits = true;
        guard.check().await();
        assertThat(guard.staleMetadataError()).isEmpty();
    }

    @Test
    void aPauseThatSufficesOnlyForADemotionLeavesTheAclsValid() {
        StaleAclGuard guard = among(3, true);

        clock.advanceMs(2_000);

        assertThat(guard.staleMetadataError()).isPresent();
        assertThat(guard.get()).isEmpty();
        guard.check().await();
        assertThat(guard.staleMetadataError()).isEmpty();
    }

    @Test
    void aCommitFromBeforeAPauseConfirmsNothing() {
        StaleAclGuard guard = among(3, false);
        Promise<Void> slowCommit = Promise.promise();
        committed = slowCommit.future();
        clock.advanceMs(2_000);
        Future<?> first = guard.check();
        clock.advanceMs(2_000);
        guard.check().await();

        slowCommit.complete();
        first.await();

        assertThat(guard.staleMetadataError()).isPresent();
    }

    @Test
    void leadershipsStayUnconfirmedAfterAnIsolationExceptOnTheLastRunningBroker() {
        StaleAclGuard guard = among(3, false);
        members.leave(2);
        members.leave(3);
        guard.check().await();
        assertThat(guard.staleMetadataError()).as("isolated").isPresent();

        commits = false;
        members.join(2, new UUID(2, 2));
        guard.check().await();
        assertThat(guard.staleMetadataError()).as("a member again").isPresent();

        members.stop(2);
        members.stop(3);
        guard.check().await();
        assertThat(guard.staleMetadataError()).as("the last running broker").isEmpty();
    }

    @Test
    void theLastRunningBrokerConfirmsAfterAPauseThatTheOthersAreStillStopped() {
        StaleAclGuard guard = among(3, false);
        members.stop(2);
        members.stop(3);
        guard.check().await();
        assertThat(guard.staleMetadataError()).isEmpty();

        clock.advanceMs(2_000);

        assertThat(guard.staleMetadataError()).isPresent();
        guard.check().await();
        assertThat(guard.staleMetadataError()).isEmpty();
    }

    private StaleAclGuard among(int nodes, boolean hasRules) {
        for (int node = 1; node <= nodes; node++) {
            state = state.apply(
                    List.of(new BrokerRegistered(new BrokerRegistration(node, List.of(), Optional.empty()))));
            members.join(node, new UUID(node, node));
        }
        return new StaleAclGuard(vertx, clock, members, () -> state.image(), majority, metadata, hasRules, 2_000);
    }
}

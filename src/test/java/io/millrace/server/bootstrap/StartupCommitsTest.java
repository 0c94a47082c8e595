package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.metadata.store.CommitUnknownException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartupCommitsTest {
    private static final long WANTED = 1_000;

    @Test
    void looksAgainWhenNobodyKnowsAndFindsItDone() throws IOException {
        Store store = new Store(1, true);

        boolean done = new StartupCommits(store, 1).commit(StartupCommitsTest::claim);

        assertThat(done).isTrue();
        assertThat(store.state().nextProducerId()).isEqualTo(WANTED);
        assertThat(store.commits).isEqualTo(1);
    }

    @Test
    void commitsAgainWhatDidNotTakeEffect() throws IOException {
        Store store = new Store(2, false);

        new StartupCommits(store, 1).commit(StartupCommitsTest::claim);

        assertThat(store.state().nextProducerId()).isEqualTo(WANTED);
        assertThat(store.commits).isEqualTo(3);
    }

    @Test
    void givesUpWhenNobodyEverKnows() {
        Store store = new Store(Integer.MAX_VALUE, false);

        assertThatThrownBy(() -> new StartupCommits(store, 1).commit(StartupCommitsTest::claim))
                .isInstanceOf(CommitUnknownException.class);
    }

    private static Decision<Boolean> claim(ClusterState state) {
        List<MetadataChange> changes =
                state.nextProducerId() == WANTED ? List.of() : List.of(new ProducerIdsAllocated(WANTED));
        return new Decision<>(changes, true);
    }

    /** Leaves some commits in doubt, which may have taken effect. */
    private static final class Store implements ClusterStore {
        private final boolean takesEffect;
        private ClusterState state = ClusterState.empty(1);
        private int inDoubt;
        private int commits;

        private Store(int inDoubt, boolean takesEffect) {
            this.inDoubt = inDoubt;
            this.takesEffect = takesEffect;
        }

        @Override
        public ClusterState state() {
            return state;
        }

        @Override
        public CommitOutcome commit(List<MetadataChange> changes, long expectedVersion) throws IOException {
            commits++;
            boolean undecided = inDoubt > 0;
            inDoubt--;
            if (!undecided || takesEffect) {
                state = state.apply(changes);
            }
            if (undecided) {
                throw new CommitUnknownException("no answer in time");
            }
            return new CommitOutcome.Committed(state);
        }

        @Override
        public void close() {}
    }
}

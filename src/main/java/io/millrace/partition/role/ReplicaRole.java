package io.millrace.partition.role;

import io.millrace.partition.replica.FollowerState;
import io.millrace.partition.replica.LeaderState;

/**
 * This broker's role for a partition in one leader epoch. The role and its state are owned by the partition's context.
 */
public sealed interface ReplicaRole {
    int leaderEpoch();

    /** Returns the start offset of the leader epoch on the leader, or 0 on a follower, which does not know it. */
    long epochStartOffset();

    long highWatermark();

    /** This broker accepts appends and serves followers. */
    record Leader(LeaderState state) implements ReplicaRole {
        @Override
        public int leaderEpoch() {
            return state.leaderEpoch();
        }

        @Override
        public long epochStartOffset() {
            return state.epochStartOffset();
        }

        @Override
        public long highWatermark() {
            return state.highWatermark();
        }
    }

    /** This broker replicates from {@code leader}, or waits while there is no leader. */
    record Follower(FollowerState state, int leader) implements ReplicaRole {
        @Override
        public int leaderEpoch() {
            return state.leaderEpoch();
        }

        @Override
        public long epochStartOffset() {
            return 0;
        }

        @Override
        public long highWatermark() {
            return state.highWatermark();
        }
    }
}

package io.millrace.coordinator.group.event;

/** How far a member of a consumer group or a streams group is on the way to its target. */
public enum MemberPhase {
    /** It owns what its epoch gives it. */
    STABLE(0),

    /** It was told to give partitions up and has not said that it has; until then it stays in its epoch. */
    UNREVOKED_PARTITIONS(1),

    /** It is in the target's epoch, and some of its partitions are still with others. */
    UNRELEASED_PARTITIONS(2);

    private final int code;

    MemberPhase(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Records about members of streams groups count from 1. */
    int streamsCode() {
        return code + 1;
    }

    static MemberPhase ofStreams(int code) {
        return of(code - 1);
    }

    static MemberPhase of(int code) {
        if (code < 0 || code >= values().length) {
            throw new IllegalArgumentException("unknown member state " + code);
        }
        return values()[code];
    }
}

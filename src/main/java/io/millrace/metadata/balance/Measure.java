package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.balance.Move.Kind;
import io.millrace.metadata.balance.Move.Reason;
import java.util.List;
import java.util.Locale;

/** A quantity that the balancer evens out among the brokers, in order of priority. */
enum Measure {
    DISK(Kind.REPLICA, Reason.DISK_USAGE),
    /** The bytes produced to the partitions of which a broker has a replica. */
    WRITES(Kind.REPLICA, Reason.REPLICA_LOAD),
    REPLICAS(Kind.REPLICA, Reason.REPLICA_COUNT),
    /** The bytes produced to and consumed from the partitions that a broker leads. */
    TRAFFIC(Kind.LEADER, Reason.LEADER_LOAD),
    LEADERS(Kind.LEADER, Reason.LEADER_COUNT);

    static final List<Measure> ALL = List.of(values());

    private final Kind kind;
    private final Reason reason;

    Measure(Kind kind, Reason reason) {
        this.kind = kind;
        this.reason = reason;
    }

    /** Returns the kind of move that changes this measure. */
    Kind kind() {
        return kind;
    }

    /** Returns the position in {@link #ALL}, for arrays that are updated for every replica. */
    @SuppressWarnings("EnumOrdinal")
    int index() {
        return ordinal();
    }

    Reason reason() {
        return reason;
    }

    /** Returns whether a move for this measure must not unbalance the other. This order prevents cycles. */
    boolean yieldsTo(Measure other) {
        return kind == other.kind && compareTo(other) > 0;
    }

    boolean isCount() {
        return this == REPLICAS || this == LEADERS;
    }

    boolean isLoad() {
        return this == WRITES || this == TRAFFIC;
    }

    /** Returns a predicate for a broker with this amount, such as {@code leads 12 partitions}. */
    String describe(double amount) {
        return switch (this) {
            case DISK -> "uses " + format(amount) + " of its disk space";
            case WRITES -> "writes " + format(amount);
            case REPLICAS -> "has " + Amounts.count(Math.round(amount), "replica");
            case TRAFFIC -> "leads " + format(amount) + " of client traffic";
            case LEADERS -> "leads " + Amounts.count(Math.round(amount), "partition");
        };
    }

    /** Formats an amount; for {@link #DISK}, a fraction of the capacity. */
    String format(double amount) {
        return switch (this) {
            case DISK -> String.format(Locale.ROOT, "%.0f%%", amount * 100);
            case WRITES, TRAFFIC -> Amounts.bytes(Math.round(amount)) + "/s";
            case REPLICAS, LEADERS -> Amounts.count(Math.round(amount));
        };
    }
}

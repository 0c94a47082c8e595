package io.millrace.feature.queues.kafka;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes one partition's acknowledgements from the wire format: ranges with one type for all offsets, or one per
 * offset. Confined to its request.
 */
final class AcknowledgementBatches {
    /** Indexed by wire code. */
    private static final List<Verdict> TYPES =
            List.of(Verdict.GAP, Verdict.ACCEPT, Verdict.RELEASE, Verdict.REJECT, Verdict.RENEW);

    private final boolean knowsRenew;
    private final boolean saysRenew;
    private final List<Acknowledgement> said = new ArrayList<>();
    private long next = Long.MIN_VALUE;
    private String wrong = "";

    /**
     * Creates an empty collection.
     *
     * @param knowsRenew whether the request version supports renewals
     * @param saysRenew whether the request sets the flag that renewals require
     */
    AcknowledgementBatches(boolean knowsRenew, boolean saysRenew) {
        this.knowsRenew = knowsRenew;
        this.saysRenew = saysRenew;
    }

    void add(long first, long last, List<Byte> types) {
        if (first > last) {
            wrong = "The first offset " + first + " of an acknowledgement batch is greater than its last offset " + last
                    + ".";
        } else if (first < next) {
            wrong = "Acknowledgement batches must be in ascending order, but offset " + first + " follows offset "
                    + (next - 1) + ".";
        } else if (types.isEmpty()) {
            wrong = "Offsets " + first + " to " + last + " have no acknowledge type.";
        } else if (types.size() > 1 && types.size() != last - first + 1) {
            wrong = "Offsets " + first + " to " + last + " have " + types.size() + " acknowledge types.";
        } else {
            next = last + 1;
            split(first, last, types);
        }
    }

    private void split(long first, long last, List<Byte> types) {
        if (types.size() == 1) {
            add(first, last, types.get(0));
            return;
        }
        int from = 0;
        for (int index = 1; index <= types.size(); index++) {
            if (index == types.size() || !types.get(index).equals(types.get(from))) {
                add(first + from, first + index - 1, types.get(from));
                from = index;
            }
        }
    }

    private void add(long first, long last, byte type) {
        boolean known = type >= 0 && type < TYPES.size();
        boolean renew = known && TYPES.get(type) == Verdict.RENEW;
        if (!known || (renew && !knowsRenew)) {
            wrong = "Unknown acknowledge type " + type + ".";
        } else if (renew && !saysRenew) {
            wrong = "A RENEW acknowledgement requires IsRenewAck to be set.";
        } else {
            said.add(new Acknowledgement(first, last, TYPES.get(type)));
        }
    }

    /** Returns all acknowledgements, or the error of an invalid one. */
    Outcome<List<Acknowledgement>> all() {
        return wrong.isEmpty() ? Outcome.done(List.copyOf(said)) : Outcome.refused(Reason.INVALID_REQUEST, wrong);
    }
}

package io.millrace.api.share;

import io.millrace.common.Outcome;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.share.Acknowledgement;
import io.millrace.coordinator.share.Acknowledgement.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Acknowledgements of one partition as the wire has them: ranges with one type for all, or one for each offset. Confined to its request. */
final class AcknowledgementBatches {
    /** By their number on the wire. */
    private static final List<Verdict> TYPES =
            List.of(Verdict.GAP, Verdict.ACCEPT, Verdict.RELEASE, Verdict.REJECT, Verdict.RENEW);

    private final boolean knowsRenew;
    private final boolean saysRenew;
    private final List<Acknowledgement> said = new ArrayList<>();
    private long next = Long.MIN_VALUE;
    private String wrong = "";

    /**
     * None yet.
     *
     * @param knowsRenew whether the version of the request has that type
     * @param saysRenew whether the request says that it is among them, which it must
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

    /** All of them, or what is wrong with one. */
    Outcome<List<Acknowledgement>> all() {
        return wrong.isEmpty() ? Outcome.done(List.copyOf(said)) : Outcome.refused(Reason.INVALID_REQUEST, wrong);
    }
}

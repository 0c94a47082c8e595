package io.millrace.feature.queues.kafka;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes one partition's acknowledgements from the wire format: ranges with one type for all offsets, or one per
 * offset. Confined to its request.
 */
final class AcknowledgementBatches {
    /** Indexed by wire code. */
    private static final List<AcknowledgeType> TYPES = List.of(
            AcknowledgeType.GAP,
            AcknowledgeType.ACCEPT,
            AcknowledgeType.RELEASE,
            AcknowledgeType.REJECT,
            AcknowledgeType.RENEW);

    private final boolean supportsRenew;
    private final boolean isRenewAck;
    private final List<Acknowledgement> acknowledgements = new ArrayList<>();
    private long next = Long.MIN_VALUE;
    private String error = "";

    /**
     * Creates an empty collection.
     *
     * @param supportsRenew whether the request version supports renewals
     * @param isRenewAck whether the request sets the flag that renewals require
     */
    AcknowledgementBatches(boolean supportsRenew, boolean isRenewAck) {
        this.supportsRenew = supportsRenew;
        this.isRenewAck = isRenewAck;
    }

    void add(long first, long last, List<Byte> types) {
        if (first > last) {
            error = "The first offset " + first + " of an acknowledgement batch is greater than its last offset " + last
                    + ".";
        } else if (first < next) {
            error = "Acknowledgement batches must be in ascending order, but offset " + first + " follows offset "
                    + (next - 1) + ".";
        } else if (types.isEmpty()) {
            error = "Offsets " + first + " to " + last + " have no acknowledge type.";
        } else if (types.size() > 1 && types.size() != last - first + 1) {
            error = "Offsets " + first + " to " + last + " have " + types.size() + " acknowledge types.";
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
        boolean renew = known && TYPES.get(type) == AcknowledgeType.RENEW;
        if (!known || (renew && !supportsRenew)) {
            error = "Unknown acknowledge type " + type + ".";
        } else if (renew && !isRenewAck) {
            error = "A RENEW acknowledgement requires IsRenewAck to be set.";
        } else {
            acknowledgements.add(new Acknowledgement(first, last, TYPES.get(type)));
        }
    }

    /** Returns all acknowledgements, or the error of an invalid one. */
    Outcome<List<Acknowledgement>> all() {
        return error.isEmpty()
                ? Outcome.done(List.copyOf(acknowledgements))
                : Outcome.refused(Reason.INVALID_REQUEST, error);
    }
}

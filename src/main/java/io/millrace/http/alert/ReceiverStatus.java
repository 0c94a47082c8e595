package io.millrace.http.alert;

import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import org.jspecify.annotations.Nullable;

/** The result of the latest notification or test that was sent to a receiver. Immutable. */
public record ReceiverStatus(
        String receiver,

        @Doc("Unknown if no running broker has sent it anything")
        @OneOf({ReceiverStatus.DELIVERED, ReceiverStatus.FAILING, ReceiverStatus.UNKNOWN})
        String state,

        @Doc("Why the receiver is failing") @Nullable String problem,
        @Doc("Time of the latest attempt") @Nullable Long timeMs) {
    static final String DELIVERED = "delivered";
    static final String FAILING = "failing";
    static final String UNKNOWN = "unknown";

    public boolean isFailing() {
        return state.equals(FAILING);
    }

    public boolean isUnknown() {
        return state.equals(UNKNOWN);
    }
}

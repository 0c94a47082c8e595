package io.millrace.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class AbortRetryTest {
    private static final Outcome<String> COMPLETING = Outcome.refused(Reason.CONCURRENT_TRANSACTIONS, "completing");
    private static final Outcome<String> MOVED = Outcome.refused(Reason.NOT_COORDINATOR, "moved");
    private static final Outcome<String> FENCED = Outcome.done("fenced");

    @Test
    void waitsForSlowMarkers() {
        assertThat(resultOf(List.of(COMPLETING, COMPLETING, FENCED))).isEqualTo(FENCED);
    }

    @Test
    void stopsAtAnotherErrorOrTheLastAttempt() {
        assertThat(resultOf(List.of(MOVED, FENCED))).isEqualTo(MOVED);
        assertThat(resultOf(List.of(COMPLETING, COMPLETING, COMPLETING, FENCED)))
                .isEqualTo(COMPLETING);
    }

    private static Outcome<String> resultOf(List<Outcome<String>> responses) {
        Iterator<Outcome<String>> next = responses.iterator();
        return AdminTransactionResource.untilCompleted(() -> Future.succeededFuture(next.next()), 3)
                .result();
    }
}

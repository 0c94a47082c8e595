package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    @Test
    void aTransactionThatIsStillCompletingIsRetriable() {
        Problem problem = Problems.of(new OperationError(Reason.CONCURRENT_TRANSACTIONS, "Retry shortly."));

        assertThat(problem.code()).isEqualTo(ProblemCode.RETRIABLE);
    }
}

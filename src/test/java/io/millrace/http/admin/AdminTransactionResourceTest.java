package io.millrace.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.admin.AdminTransactionResource.TransactionRow;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdminTransactionResourceTest {
    private static TransactionRow finished(String id) {
        return new TransactionRow(id, "Empty", false, 1, 0, null, null, 1, 1_000, null, 0, null, 0);
    }

    private static TransactionRow open(String id, long ageMs) {
        return new TransactionRow(id, "Ongoing", true, 1, 0, null, null, 1, 1_000, 0L, 0, ageMs, 1);
    }

    @Test
    void listsOpenTransactionsBeforeThoseWithoutAnAge() {
        List<String> ids = Stream.of(
                        finished("finished-b"), open("young", 5L), finished("finished-a"), open("old", 500L))
                .sorted(AdminTransactionResource.OLDEST_FIRST)
                .map(TransactionRow::transactionalId)
                .toList();

        assertThat(ids).containsExactly("old", "young", "finished-a", "finished-b");
    }
}

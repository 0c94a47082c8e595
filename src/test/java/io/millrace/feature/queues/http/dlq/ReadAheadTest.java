package io.millrace.feature.queues.http.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.http.dlq.DeadLetterScan.Page;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
    private final List<Promise<Void>> writes = new ArrayList<>();
    private int reads;
    private boolean isExpired;

    private final ReadAhead pages = new ReadAhead(
            page -> {
                writes.add(Promise.promise());
                return writes.getLast().future();
            },
            () -> isExpired);

    @Test
    void readsOnePageAheadAndWaitsForTheLastWrite() {
        Future<Boolean> result = scan(3, false, Future.succeededFuture(true));
        assertThat(List.of(reads, writes.size())).containsExactly(2, 1);

        writes.get(0).complete();
        assertThat(List.of(reads, writes.size())).containsExactly(3, 2);
        writes.get(1).complete();
        assertThat(result.isComplete()).isFalse();
        writes.get(2).complete();

        assertThat(result.result()).isTrue();
    }

    @Test
    void doesNotReadAheadOfALargeRecord() {
        scan(3, true, Future.succeededFuture(true));

        assertThat(List.of(reads, writes.size())).containsExactly(1, 1);
    }

    @Test
    void writesNothingAfterAFailedWrite() {
        Future<Boolean> result = scan(3, false, Future.succeededFuture(true));

        writes.get(0).fail("write failed");

        assertThat(result.cause()).hasMessage("write failed");
        assertThat(writes).hasSize(1);
    }

    @Test
    void failsIfTheLastWriteFails() {
        Future<Boolean> result = scan(1, false, Future.succeededFuture(true));

        writes.get(0).fail("write failed");

        assertThat(result.cause()).hasMessage("write failed");
    }

    @Test
    void reportsAFailedReadOnceTheWriteHasEnded() {
        Future<Boolean> result = scan(1, false, Future.failedFuture("read failed"));
        assertThat(result.isComplete()).isFalse();

        writes.get(0).complete();

        assertThat(result.cause()).hasMessage("read failed");
    }

    @Test
    void isIncompleteIfItExpiresBeforeTheLastPageIsWritten() {
        Future<Boolean> result = scan(2, false, Future.succeededFuture(true));

        isExpired = true;
        writes.get(0).complete();

        assertThat(result.result()).isFalse();
        assertThat(writes).hasSize(1);
    }

    private Future<Boolean> scan(int count, boolean isLarge, Future<Boolean> end) {
        ResolvedDeadLetters marks = new ResolvedDeadLetters(new ShareState(0, -1, ShareState.UNSET, 0, List.of()));
        return pages.run(take -> {
            Future<Boolean> more = Future.succeededFuture(true);
            for (int index = 0; index < count; index++) {
                more = more.compose(wanted -> {
                    reads += wanted ? 1 : 0;
                    return wanted
                            ? take.apply(new Page(0, 0, marks, List.of(), List.of(), isLarge))
                            : Future.succeededFuture(false);
                });
            }
            return more.compose(wanted -> wanted ? end : Future.succeededFuture(false));
        });
    }
}

package io.millrace.service.hosted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.http.PollDeadline;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PollSequencerTest {
    private static final long PATIENCE_MS = 60_000;

    private final Vertx vertx = Vertx.vertx();
    private final PollSequencer pollSequencer = new PollSequencer("c");
    private final List<String> undone = new ArrayList<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private PollDeadline clock() {
        return new PollDeadline(vertx, new ManualClock(0), PATIENCE_MS);
    }

    private Future<String> poll(String exchange, PollDeadline clock, Future<String> found) {
        return pollSequencer.poll(exchange, clock, () -> found, records -> () -> undone.add(records));
    }

    @Test
    void refusesASecondReaderAndGoesOnAfterTheFirst() {
        Promise<String> found = Promise.promise();
        Future<String> first = poll("1", clock(), found.future());

        assertThatThrownBy(() -> poll("2", clock(), Future.succeededFuture("b")))
                .isInstanceOf(ConsumerException.class)
                .hasMessageContaining("already polling consumer 'c'");
        found.complete("a");

        assertThat(first.result()).isEqualTo("a");
        assertThat(pollSequencer.isPolling()).isFalse();
        assertThat(poll("3", clock(), Future.succeededFuture("b")).result()).isEqualTo("b");
        assertThat(undone).isEmpty();
    }

    @Test
    void givesBackOnceWhatAnAnswerHadThatNobodyGot() {
        poll("1", clock(), Future.succeededFuture("a"));

        pollSequencer.onUndelivered("");
        pollSequencer.onUndelivered("other");
        pollSequencer.onUndelivered("1");
        pollSequencer.onUndelivered("1");

        assertThat(undone).containsExactly("a");
    }

    @Test
    void endsAWaitThatNobodyIsInterestedInAndHasTheNextPollGoOnThere() {
        PollDeadline clock = clock();
        Promise<String> found = Promise.promise();
        poll("1", clock, found.future());

        pollSequencer.onUndelivered("1");
        Future<String> next = poll("2", clock(), Future.succeededFuture("b"));

        assertThat(clock.remainingMs()).isZero();
        assertThat(next.isComplete()).isFalse();
        found.complete("a");
        assertThat(undone).containsExactly("a");
        assertThat(next.result()).isEqualTo("b");
    }

    @Test
    void hearsOfALostAnswerAfterItsClientHasAskedAgain() {
        poll("1", clock(), Future.succeededFuture("a"));
        poll("2", clock(), Future.succeededFuture("b"));

        pollSequencer.onUndelivered("1");

        assertThat(undone).containsExactly("a");
    }
}

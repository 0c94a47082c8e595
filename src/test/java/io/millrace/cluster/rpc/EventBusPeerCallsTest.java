package io.millrace.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two nodes that share one event bus, as nodes of a cluster do. */
class EventBusPeerCallsTest {
    private static final int ASKING = 1;
    private static final int ANSWERING = 2;
    private static final int LONG_MS = 60_000;
    private static final int SHORT_MS = 50;
    private static final PeerRequest<String, String> ECHO = new PeerRequest<>("echo", WireFormat.SHORT_STRINGS) {};

    private final Vertx vertx = Vertx.vertx();
    private final EventBusPeerCalls asking = new EventBusPeerCalls(vertx, ASKING);
    private final EventBusPeerCalls answering = new EventBusPeerCalls(vertx, ANSWERING);

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.await(LONG_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException never) {
            throw new AssertionError("no answer", never);
        }
    }

    private Outcome<String> ask(int node, String question, long timeoutMs) {
        return await(asking.call(node, ECHO, question, timeoutMs));
    }

    private static Reason reason(Outcome<String> outcome) {
        return outcome.error().reason();
    }

    @Test
    void carriesAnswersOfOtherNodes() {
        await(answering.serve(ECHO, question -> Future.succeededFuture(Outcome.done(question + "!"))));

        assertThat(ask(ANSWERING, "hello", LONG_MS)).isEqualTo(Outcome.done("hello!"));
    }

    @Test
    void carriesRefusalsOfOtherNodesWithTheirSentence() {
        Outcome<String> refused = Outcome.refused(Reason.NOT_COORDINATOR, "Ask node 3.");
        await(answering.serve(ECHO, question -> Future.succeededFuture(refused)));

        assertThat(ask(ANSWERING, "hello", LONG_MS)).isEqualTo(refused);
    }

    @Test
    void asksItselfWithoutBytesInBetween() {
        await(asking.serve(ECHO, question -> Future.succeededFuture(Outcome.done(question))));

        String unencodable = "x".repeat(70_000);
        assertThat(ask(ASKING, unencodable, LONG_MS)).isEqualTo(Outcome.done(unencodable));
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void answersOnTheContextThatAsked() {
        await(answering.serve(ECHO, question -> Future.succeededFuture(Outcome.done(question))));
        Context caller = vertx.getOrCreateContext();
        Promise<Boolean> same = Promise.promise();

        caller.runOnContext(now -> asking.call(ANSWERING, ECHO, "hello", LONG_MS)
                .onSuccess(answer -> same.complete(Vertx.currentContext() == caller)));

        assertThat(await(same.future())).isTrue();
    }

    @Test
    void refusesForANodeThatIsNotThere() {
        Outcome<String> outcome = ask(ANSWERING, "hello", LONG_MS);

        assertThat(reason(outcome)).isEqualTo(Reason.NODE_NOT_AVAILABLE);
        assertThat(outcome.toString()).contains("Broker " + ANSWERING, "not currently a member");
    }

    @Test
    void refusesForItselfWhenNobodyAnswersYet() {
        assertThat(reason(ask(ASKING, "hello", LONG_MS))).isEqualTo(Reason.NODE_NOT_AVAILABLE);
    }

    @Test
    void refusesForANodeThatTakesTooLong() {
        await(answering.serve(
                ECHO, question -> Promise.<Outcome<String>>promise().future()));
        await(asking.serve(ECHO, question -> Promise.<Outcome<String>>promise().future()));

        assertThat(reason(ask(ANSWERING, "hello", SHORT_MS))).isEqualTo(Reason.NODE_NOT_AVAILABLE);
        assertThat(reason(ask(ASKING, "hello", SHORT_MS))).isEqualTo(Reason.NODE_NOT_AVAILABLE);
    }

    @Test
    void doesNotWaitForANodeThatLeaves() {
        Promise<String> asked = Promise.promise();
        await(answering.serve(ECHO, question -> {
            asked.complete(question);
            return Promise.<Outcome<String>>promise().future();
        }));
        Future<Outcome<String>> call = asking.call(ANSWERING, ECHO, "hello", LONG_MS);
        await(asked.future());

        asking.memberLost(ANSWERING);

        assertThat(reason(await(call))).isEqualTo(Reason.NODE_NOT_AVAILABLE);
    }

    @Test
    void ignoresAnAnswerThatComesAfterItsNodeHasLeft() {
        Promise<Outcome<String>> late = Promise.promise();
        Promise<String> asked = Promise.promise();
        await(answering.serve(ECHO, question -> {
            asked.tryComplete(question);
            return question.equals("first") ? late.future() : Future.succeededFuture(Outcome.done(question));
        }));
        Future<Outcome<String>> call = asking.call(ANSWERING, ECHO, "first", LONG_MS);
        await(asked.future());
        asking.memberLost(ANSWERING);
        late.complete(Outcome.done("late"));

        assertThat(ask(ANSWERING, "second", LONG_MS)).isEqualTo(Outcome.done("second"));
        assertThat(reason(await(call))).isEqualTo(Reason.NODE_NOT_AVAILABLE);
    }

    @Test
    void rejectsAMessageThatItCannotRead() {
        PeerRequest<Byte, String> otherRequest = new PeerRequest<>("echo") {};
        PeerRequest<String, Long> otherResponse = new PeerRequest<>("echo", WireFormat.SHORT_STRINGS) {};
        await(answering.serve(ECHO, request -> Future.succeededFuture(Outcome.done(request))));

        assertThat(reason(await(asking.call(ANSWERING, otherRequest, (byte) 1, LONG_MS))))
                .isEqualTo(Reason.UNSUPPORTED_VERSION);
        assertThat(await(asking.call(ANSWERING, otherResponse, "a", LONG_MS))
                        .error()
                        .reason())
                .isEqualTo(Reason.NODE_NOT_AVAILABLE);
    }

    @Test
    void doesNotGuessAtMessagesOfAnotherVersion() throws IOException {
        Buffer newer = ECHO.encodeRequest("hello").setByte(0, (byte) 2);

        assertThatThrownBy(() -> ECHO.decodeRequest(newer)).hasMessageContaining("version 2");
    }

    @Test
    void reportsAMessageThatCannotBeEncoded() {
        String tooLong = "x".repeat(70_000);
        await(answering.serve(ECHO, request -> Future.succeededFuture(Outcome.done(tooLong))));

        assertThat(ask(ANSWERING, tooLong, LONG_MS).error().message())
                .contains("Broker " + ASKING + " failed to encode");
        assertThat(ask(ANSWERING, "a", LONG_MS).error().message())
                .contains("Broker " + ANSWERING + " failed to encode");
    }

    @Test
    void rejectsACountThatExceedsTheMessage() {
        PeerRequest<List<Long>, Boolean> numbers = new PeerRequest<>("numbers") {};

        for (int count : List.of(-1, Integer.MAX_VALUE)) {
            Buffer bytes = Buffer.buffer().appendByte((byte) 1).appendInt(count);
            assertThatThrownBy(() -> numbers.decodeRequest(bytes)).hasMessageContaining("invalid count");
        }
    }

    @Test
    void refusesWhenTheAnswererBreaks() {
        await(answering.serve(ECHO, question -> {
            throw new IllegalStateException("broken on purpose");
        }));

        assertThat(reason(ask(ANSWERING, "hello", LONG_MS))).isEqualTo(Reason.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void boundsTheCallsToOneNodeAndTakesMoreWhenSomeAreAnswered() {
        Promise<Outcome<String>> answer = Promise.promise();
        await(answering.serve(ECHO, question -> answer.future()));
        List<Future<Outcome<String>>> calls = new ArrayList<>();
        for (int i = 0; i < InFlightPeerCalls.MAX_CALLS; i++) {
            calls.add(asking.call(ANSWERING, ECHO, "hello", LONG_MS));
        }

        assertThat(reason(ask(ANSWERING, "one too many", LONG_MS))).isEqualTo(Reason.THROTTLED);
        answer.complete(Outcome.done("yes"));

        await(Future.all(calls));
        assertThat(ask(ANSWERING, "another", LONG_MS)).isEqualTo(Outcome.done("yes"));
    }
}

package io.millrace.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.concurrent.WaitTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class StartupStepsTest {
    private final StartupSteps steps = new StartupSteps();
    private final List<String> stopped = new ArrayList<>();

    @Test
    void neverClosesTheLogsAfterAStepHasTimedOut() {
        steps.done("the logs", () -> stopped.add("logs"));
        steps.done(
                "the writers",
                () -> TimedWait.await(
                        "the writers to stop",
                        Duration.ofMillis(1),
                        Promise.promise().future()));

        assertThatThrownBy(steps::undo).isInstanceOf(WaitTimeoutException.class).hasMessageContaining("the writers");

        steps.undo();
        assertThat(stopped).isEmpty();
    }

    @Test
    void releasesLastWhatTheStepsBeforeMayStillUse() {
        steps.done("the event loops", () -> stopped.add("event loops"));
        steps.releaseLast("the index", () -> stopped.add("index"));
        steps.done("the writers", () -> stopped.add("writers"));

        steps.undo();

        assertThat(stopped).containsExactly("writers", "event loops", "index");
    }

    @Test
    void continuesAfterAStepThatEndedWithAFailure() {
        steps.done("the logs", () -> stopped.add("logs"));
        steps.doneAsync("the writers", () -> Future.failedFuture(new TimeoutException("of a request")));

        assertThat(steps.undo()).isFalse();

        assertThat(stopped).containsExactly("logs");
    }
}

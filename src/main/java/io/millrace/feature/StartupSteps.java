package io.millrace.feature;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.concurrent.WaitTimeoutException;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The completed startup steps, each with its shutdown action. The actions run in reverse order, and all run even if one
 * fails. Confined to the thread that starts or stops the broker, except for {@link #undoing}.
 */
public final class StartupSteps {
    private static final Logger log = LoggerFactory.getLogger(StartupSteps.class);

    private final Deque<Step> done = new ArrayDeque<>();
    private volatile Supplier<String> undoing = () -> "";

    private record Step(Supplier<String> name, ShutdownAction undo) {}

    /** The shutdown action of one step. */
    @FunctionalInterface
    public interface ShutdownAction {
        void run() throws Exception;
    }

    /** Records a completed step and its shutdown action. */
    public void done(String name, ShutdownAction undo) {
        done(() -> name, undo);
    }

    /** Records a step whose name shows the progress of its shutdown, which tells a slow disk from a hung one. Any thread may ask for it. */
    public void done(Supplier<String> name, ShutdownAction undo) {
        done.push(new Step(name, undo));
    }

    /** Records a shutdown action that runs after all others, when no late response or timer can use what it releases. */
    public void releaseLast(String name, ShutdownAction release) {
        done.addLast(new Step(() -> name, release));
    }

    /** Records a completed step whose shutdown is asynchronous. It is awaited with a timeout. */
    public void doneAsync(String name, Supplier<? extends Future<?>> stop) {
        done(name, () -> TimedWait.await(name + " to stop", stop.get()));
    }

    /**
     * Undoes all steps in reverse order.
     *
     * @return whether all succeeded; failures are logged
     * @throws WaitTimeoutException if a step times out. It may still be writing, so the remaining steps are dropped:
     *     they would write the clean-shutdown marker and unlock the log directories. The process must exit.
     */
    public boolean undo() {
        boolean clean = true;
        while (!done.isEmpty()) {
            Step step = done.pop();
            undoing = step.name();
            try {
                step.undo().run();
            } catch (WaitTimeoutException stillRunning) {
                done.clear();
                throw stillRunning;
            } catch (Exception failure) {
                log.error("Failed to stop {}", step.name().get(), failure);
                clean = false;
            }
        }
        undoing = () -> "";
        return clean;
    }

    /** Returns the name of the step being undone, or an empty string. May be called from any thread. */
    public String undoing() {
        return undoing.get();
    }
}

package io.millrace.simulation.runtime;

import io.vertx.core.Handler;
import io.vertx.core.impl.future.PromiseImpl;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One thread of a process, presented as a Vert.x context. Its tasks run in order, each after a random delay. */
final class SimulatedContext implements InvocationHandler {
    private final SimulatedProcess process;
    private final Scheduler scheduler;
    private final int typicalDelayMicros;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(4);
    private final ContextInternal context;
    private long stalledUntilMicros;

    SimulatedContext(SimulatedProcess process, Scheduler scheduler, int typicalDelayMicros) {
        this.process = process;
        this.scheduler = scheduler;
        this.typicalDelayMicros = typicalDelayMicros;
        this.context = proxy(ContextInternal.class, this);
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    SimulatedProcess process() {
        return process;
    }

    ContextInternal context() {
        return context;
    }

    void stall(long ms) {
        stalledUntilMicros = scheduler.nowMicros() + ms * 1_000;
    }

    /** Lets the running task take that much longer, but at most until the deadline. */
    void block(long ms, long deadlineMs) {
        long fromMicros = Math.max(stalledUntilMicros, scheduler.nowMicros());
        stalledUntilMicros = Math.max(fromMicros, Math.min(fromMicros + ms * 1_000, deadlineMs * 1_000));
    }

    /** Runs an action when the running task has ended, which is now unless it is blocked. */
    void afterBlocking(Runnable action) {
        if (stalledUntilMicros > scheduler.nowMicros()) {
            scheduler.at(stalledUntilMicros, action);
        } else {
            action.run();
        }
    }

    void execute(Runnable task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            scheduleNext();
        }
    }

    private void scheduleNext() {
        scheduler.at(
                Math.max(scheduler.nowMicros(), blockedUntilMicros()) + scheduler.jitterMicros(typicalDelayMicros),
                this::runNext);
    }

    private long blockedUntilMicros() {
        return Math.max(stalledUntilMicros, process.pausedUntilMicros());
    }

    private void runNext() {
        if (!process.isAlive()) {
            return;
        }
        if (scheduler.nowMicros() >= blockedUntilMicros()) {
            scheduler.current = this;
            try {
                tasks.element().run();
            } catch (RuntimeException uncaught) {
                process.reportBug(uncaught);
            }
            scheduler.current = null;
            process.onTaskEnd(); // May add a task.
            tasks.remove();
        }
        if (!tasks.isEmpty()) {
            scheduleNext();
        }
    }

    /** Implements the methods that the broker and Vert.x's futures call. Any other abstract method fails the run. */
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "runOnContext" -> execute(() -> ((Handler<?>) arguments[0]).handle(null));
            case "execute" -> execute((Runnable) arguments[0]);
            case "reportException" -> process.reportBug((Throwable) arguments[0]);
            case "beginDispatch", "endDispatch" -> {}
            default -> {
                return query(proxy, method, arguments);
            }
        }
        return null;
    }

    @SuppressWarnings("ReferenceEquality")
    private Object query(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "isRunningOnContext", "inThread" -> scheduler.current == this;
            case "promise" -> new PromiseImpl<>(context);
            case "owner" -> process.vertx();
            case "setTimer", "setPeriodic" -> process.schedule(this, method, arguments);
            case "hashCode" -> hashCode();
            case "equals" -> proxy == arguments[0];
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }
}

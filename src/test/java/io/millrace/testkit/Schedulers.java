package io.millrace.testkit;

import io.millrace.common.SystemClock;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.vertx.core.Vertx;

/** Creates the background scheduler for tests that assemble a part of a broker. */
public final class Schedulers {
    private Schedulers() {}

    public static BackgroundScheduler on(Vertx vertx) {
        return new BackgroundScheduler(vertx, new BackgroundBudget(SystemClock.INSTANCE));
    }
}

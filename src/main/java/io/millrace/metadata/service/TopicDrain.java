package io.millrace.metadata.service;

import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;

/** Settles the appends and the transactions of topics before their deletion. */
@FunctionalInterface
public interface TopicDrain {
    TopicDrain NONE = (topics, maxMs) -> Future.succeededFuture();

    /** Completes within seconds, and in about {@code maxMs} if that is less, whether or not everything could be settled. */
    Future<Void> drain(List<TopicRegistration> topics, long maxMs);
}

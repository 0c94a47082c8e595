package io.millrace.server.config;

import io.millrace.cli.start.InitialCredentials;
import io.millrace.cli.start.RunningNode;
import io.vertx.core.Promise;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A broker that stands in for Kafka. It reports its readiness in the words of Kafka's log, for which Testcontainers and
 * scripts wait, and restarts when its {@link JoinListener} requests that.
 */
record KafkaStyleNode(RunningNode broker, Closeable joins, CompletionStage<String> restartRequested)
        implements RunningNode {
    static RunningNode of(RunningNode broker, Optional<JoinListener> listener) throws IOException {
        Promise<String> joined = Promise.promise();
        Closeable joins = listener.isPresent() ? listener.get().start(joined::complete) : () -> {};
        return new KafkaStyleNode(
                broker,
                joins,
                broker.restartRequested().applyToEither(joined.future().toCompletionStage(), reason -> reason));
    }

    @Override
    public Optional<String> extraReadyLine() {
        return Optional.of(
                "For tools that wait for Kafka's log: Transitioning from RECOVERY to RUNNING. Kafka Server started.");
    }

    @Override
    public List<String> addresses() {
        return broker.addresses();
    }

    @Override
    public List<Path> logDirs() {
        return broker.logDirs();
    }

    @Override
    public Optional<InitialCredentials> initialCredentials() {
        return broker.initialCredentials();
    }

    @Override
    public void close() {
        try (broker) {
            joins.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public String stoppingComponent() {
        return broker.stoppingComponent();
    }
}

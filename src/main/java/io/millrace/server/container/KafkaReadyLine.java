package io.millrace.server.container;

import io.millrace.cli.start.InitialCredentials;
import io.millrace.cli.start.RunningNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A broker that also reports its readiness in the words of Kafka's log, for which Testcontainers and scripts wait. */
public record KafkaReadyLine(RunningNode broker) implements RunningNode {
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
    public CompletionStage<String> restartRequested() {
        return broker.restartRequested();
    }

    @Override
    public Optional<InitialCredentials> initialCredentials() {
        return broker.initialCredentials();
    }

    @Override
    public void close() {
        broker.close();
    }

    @Override
    public String stoppingComponent() {
        return broker.stoppingComponent();
    }
}

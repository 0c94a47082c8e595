package io.millrace.cli.start;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node that does nothing, and counts how often it was stopped. Confined to a test, but for the count. */
final class KeptNode implements RunningNode {
    private final CompletableFuture<String> restartRequested;
    private volatile int stops;

    /** @param restartRequested completed by the test with a reason to start again */
    KeptNode(CompletableFuture<String> restartRequested) {
        this.restartRequested = restartRequested;
    }

    int stops() {
        return stops;
    }

    @Override
    public List<String> addresses() {
        return List.of("kafka 127.0.0.1:9092", "kafka 10.0.0.1:9093");
    }

    @Override
    public List<Path> logDirs() {
        return List.of(Path.of("data"), Path.of("/mnt/more"));
    }

    @Override
    public CompletionStage<String> restartRequested() {
        return restartRequested;
    }

    @Override
    public synchronized void close() {
        stops++;
    }

    @Override
    public String stoppingComponent() {
        return "";
    }
}

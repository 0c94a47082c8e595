package io.millrace.contract;

import java.nio.file.Path;

/** Starts brokers and runs a {@link Script} against them. A feature has its own if it needs its test fixtures. */
public interface ContractScenario {
    void run(Path dir) throws Exception;
}

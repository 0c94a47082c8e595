package io.millrace.feature.queues.cli.process;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts commands. Thread-safe. */
public interface Spawner {
    /**
     * Starts a command with the environment of this process.
     *
     * @param variables changes of the environment. An empty value removes its variable
     */
    ProcessTree spawn(List<String> command, Map<String, Optional<byte[]>> variables) throws IOException;

    /** On Linux, the result reaps every child of this process, so nothing else may start one. */
    static Spawner forThisProcess() {
        return LinuxSpawner.isSupported() ? new LinuxSpawner() : new PortableSpawner();
    }
}

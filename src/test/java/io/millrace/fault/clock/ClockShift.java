package io.millrace.fault.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/** The wall clock of one node as the test sets it. Owned by one test thread. */
public final class ClockShift {
    private final Path agent;
    private final Path file;
    private final ByteBuffer shared;

    /** A clock that is right; the agent and what it reads are put into {@code directory}. */
    public ClockShift(Path directory) throws IOException {
        this.agent = directory.resolve("clock-agent.jar");
        this.file = directory.resolve("clock-shift");
        AgentJar.write(agent, ClockAgent.class);
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            this.shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
        by(Duration.ZERO);
    }

    /** What a process needs in its environment to follow this clock. */
    public Map<String, String> environment() {
        return Map.of("JAVA_TOOL_OPTIONS", jvmOption());
    }

    /** The same as an option of the JVM. {@code -javaagent} would add a module, and the JVM would then reject its CDS archive. */
    public String jvmOption() {
        return "-agentlib:instrument=" + agent + "=" + file;
    }

    /** The file to pass to {@link ClockAgent#shift}, for another agent. */
    public Path file() {
        return file;
    }

    /** Sets the clock ahead, or back with a negative time. */
    public void by(Duration shift) {
        shared.putLong(0, shift.toMillis());
    }
}

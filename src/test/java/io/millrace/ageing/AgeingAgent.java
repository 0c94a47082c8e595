package io.millrace.ageing;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.millrace.fault.clock.AgentJar;
import io.millrace.fault.clock.ClockAgent;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;

/**
 * The Java agent in each broker of the ageing test. It shifts the broker's wall clock, counts {@link BrokerEvent}s, and makes metadata
 * snapshots frequent and their buffers small, for which there is no config. Hazelcast keeps the real time, because it would take every member for dead.
 */
public final class AgeingAgent {
    private static final String METADATA_LOG = "io.millrace.metadata.log.FileMetadataLog";
    private static final String RETAINED_ENTRIES = "io.millrace.metadata.log.RetainedEntries";
    private static final String WRITES_PROPERTY = "millrace.ageing.writes.per.snapshot";
    private static final int WRITES_PER_SNAPSHOT = Integer.getInteger(WRITES_PROPERTY, 1);
    private static final AtomicLong METADATA_WRITES = new AtomicLong();

    private AgeingAgent() {}

    /** Writes the agent next to the clock's file, and returns the JVM options that load it. */
    static List<String> options(Path shiftFile, int writesPerSnapshot) throws IOException {
        Path jar = shiftFile.resolveSibling("ageing-agent.jar");
        AgentJar.write(jar, AgeingAgent.class, BrokerEvent.class);
        return List.of("-javaagent:" + jar + "=" + shiftFile, "-D" + WRITES_PROPERTY + "=" + writesPerSnapshot);
    }

    public static void premain(String shiftFile, Instrumentation instrumentation)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        BrokerEvent.mapCounters(Path.of(shiftFile));
        ClockAgent.shift(instrumentation, Path.of(shiftFile), "io.millrace.common.SystemClock");
        AgentBuilder agent = new AgentBuilder.Default()
                .disableClassFormatChanges()
                .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION);
        for (BrokerEvent event : BrokerEvent.values()) {
            agent = advise(
                    agent,
                    event.type,
                    Advice.withCustomMapping()
                            .bind(Counted.class, event.position())
                            .to(Counting.class)
                            .on(named(event.method)));
        }
        agent = advise(agent, METADATA_LOG, Advice.to(EarlySnapshot.class).on(named("compactWhenLarge")));
        agent = advise(
                agent,
                RETAINED_ENTRIES,
                Advice.to(SmallEntryBuffer.class).on(isConstructor().or(named("clear"))));
        advise(agent, METADATA_LOG, Advice.to(SmallPreallocation.class).on(isConstructor()))
                .installOn(instrumentation);
    }

    private static AgentBuilder advise(AgentBuilder agent, String type, AsmVisitorWrapper advice) {
        return agent.type(named(type))
                .transform((builder, description, loader, module, domain) -> builder.visit(advice));
    }

    /** Public, because the advice is inlined into the broker's classes. */
    public static boolean isSnapshotDue() {
        return METADATA_WRITES.incrementAndGet() % WRITES_PER_SNAPSHOT == 0;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Counted {}

    static final class Counting {
        private Counting() {}

        @Advice.OnMethodExit
        static void count(@Counted int position) {
            BrokerEvent.increment(position);
        }
    }

    static final class EarlySnapshot {
        private EarlySnapshot() {}

        @Advice.OnMethodEnter
        static void makeDue(@Advice.FieldValue(value = "snapshotEnd", readOnly = false) long snapshotEnd) {
            if (isSnapshotDue()) {
                snapshotEnd = Integer.MIN_VALUE; // The entries after the snapshot now seem to take 2 GB.
            }
        }
    }

    /** Otherwise each snapshot would write a megabyte of zeros. */
    static final class SmallPreallocation {
        private SmallPreallocation() {}

        @Advice.OnMethodEnter
        static void shrink(@Advice.Argument(value = 3, readOnly = false) int preallocateBytes) {
            preallocateBytes = Math.min(preallocateBytes, 8_192);
        }
    }

    /**
     * Leaves 256 KB of the buffer's 4 MB. A broker empties it when it installs a snapshot, and the load would take most
     * of a run to fill all of it again, which would look like a leak.
     */
    static final class SmallEntryBuffer {
        private SmallEntryBuffer() {}

        @Advice.OnMethodExit
        static void shrink(
                @Advice.FieldValue("MAX_BYTES") int maxBytes,
                @Advice.FieldValue(value = "bytes", readOnly = false) long bytes) {
            bytes = Math.max(bytes, maxBytes - (256L << 10));
        }
    }
}

package io.millrace.http.diagnostics;

import io.millrace.common.text.Redaction;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Describes this JVM and its threads. It includes neither the environment nor the command's arguments. Stateless. */
final class JvmReport {
    /** Sizes and switches. Any other value can be a secret, whatever its name. */
    private static final Pattern HARMLESS = Pattern.compile("-X(?:mx|ms|mn|ss)\\w+|-Xshare:\\w+|-XX:[+-]\\w+"
            + "|-XX:\\w+=[\\d.]+[kKmMgG]?|-D[\\w.-]+=(?:true|false)|-(?:ea|da|server)");

    private static final Pattern NAME = Pattern.compile("^(?:-XX:|--?)[\\w.-]+[=:]?");

    private JvmReport() {}

    static String describe(String version) {
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        StringBuilder text = new StringBuilder("Millrace " + version + "\n");
        for (String name : List.of("java.vm.name", "java.runtime.version", "os.name", "os.version", "os.arch")) {
            text.append(name + ": " + System.getProperty(name) + "\n");
        }
        text.append("Started: " + Instant.ofEpochMilli(runtime.getStartTime()) + "\n")
                .append("CPUs: " + Runtime.getRuntime().availableProcessors() + "\n")
                .append("Heap: " + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage() + "\n")
                .append("JVM arguments:\n");
        runtime.getInputArguments().forEach(argument -> text.append("  " + withoutValue(argument) + "\n"));
        return text.toString();
    }

    static String withoutValue(String argument) {
        if (HARMLESS.matcher(argument).matches()) {
            return argument;
        }
        var name = NAME.matcher(argument);
        return (name.find() ? name.group() : "") + Redaction.HIDDEN;
    }

    /** Returns the full stack of every thread; {@link ThreadInfo#toString} stops after eight frames. */
    static String threads() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] deadlocked = threads.findDeadlockedThreads();
        StringBuilder text = new StringBuilder(
                deadlocked == null ? "" : "Deadlocked threads: " + Arrays.toString(deadlocked) + "\n\n");
        for (ThreadInfo thread : threads.dumpAllThreads(threads.isObjectMonitorUsageSupported(), false)) {
            text.append('"' + thread.getThreadName() + "\" #" + thread.getThreadId() + "\n")
                    .append("   java.lang.Thread.State: " + thread.getThreadState())
                    .append(thread.getLockName() == null ? "" : " on " + thread.getLockName())
                    .append(thread.getLockOwnerName() == null ? "" : " owned by \"" + thread.getLockOwnerName() + '"')
                    .append('\n');
            StackTraceElement[] frames = thread.getStackTrace();
            for (int depth = 0; depth < frames.length; depth++) {
                text.append("\tat " + frames[depth] + "\n");
                for (MonitorInfo monitor : thread.getLockedMonitors()) {
                    text.append(monitor.getLockedStackDepth() == depth ? "\t- locked " + monitor + "\n" : "");
                }
            }
            text.append('\n');
        }
        return text.toString();
    }
}

package io.millrace.feature.queues.cli.process;

import java.util.Map;
import java.util.Set;

/**
 * How a process has ended. Immutable.
 *
 * @param signal the signal that killed it, or 0 if it exited with {@code code}
 */
public record ExitStatus(int code, int signal) {
    /** A shell adds this to the signal that killed its last command. */
    private static final int SIGNAL_CODE_OFFSET = 128;

    /** The signals that have the same number on every Unix. */
    private static final Map<Integer, String> NAMES = Map.of(
            1, "HUP", 2, "INT", 3, "QUIT", 4, "ILL", 6, "ABRT", 9, "KILL", 11, "SEGV", 13, "PIPE", 14, "ALRM", 15,
            "TERM");

    private static final Set<Integer> STOP_SIGNALS = Set.of(Libc.SIGHUP, Libc.SIGINT, Libc.SIGTERM);

    static ExitStatus ofWaitStatus(int status) {
        return new ExitStatus(status >> 8 & 0xff, status & 0x7f);
    }

    public boolean isSuccess() {
        return code == 0 && signal == 0;
    }

    /** {@link Process} reports a signal only in the way of a shell. */
    boolean isFromSignal() {
        return signal != 0 || code > SIGNAL_CODE_OFFSET;
    }

    /** Returns whether the process, or the last command of a script, was ended by a signal that also stops a worker. */
    public boolean isFromStopSignal() {
        return STOP_SIGNALS.contains(signal == 0 ? code - SIGNAL_CODE_OFFSET : signal);
    }

    /** Returns a predicate, such as {@code exited with code 3}. */
    public String describe() {
        if (signal != 0) {
            return "was killed by signal " + signal
                    + (NAMES.containsKey(signal) ? " (SIG" + NAMES.get(signal) + ")" : "");
        }
        String name = NAMES.get(code - SIGNAL_CODE_OFFSET);
        return "exited with code " + code + (name == null ? "" : ", which usually means SIG" + name);
    }
}

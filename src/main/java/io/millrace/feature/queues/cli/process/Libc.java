package io.millrace.feature.queues.cli.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;

/** The process functions of glibc and musl, with the constants of Linux on x86-64 and ARM64. Thread-safe. */
@SuppressWarnings("restricted") // The jar's manifest enables native access.
final class Libc {
    static final int SIGHUP = 1;
    static final int SIGINT = 2;
    static final int SIGKILL = 9;
    static final int SIGTERM = 15;
    static final int SIGCONT = 18;

    private static final int SIGCHLD = 17;
    private static final int ENOEXEC = 8;
    private static final int O_CLOEXEC = 0x80000;
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final short POSIX_SPAWN_SETSIGDEF = 0x04;
    private static final short POSIX_SPAWN_SETSIGMASK = 0x08;
    private static final short POSIX_SPAWN_SETSID = 0x80;

    /** More than any of the opaque types takes. The largest, {@code posix_spawnattr_t}, has 336 bytes. */
    private static final MemoryLayout OPAQUE = MemoryLayout.sequenceLayout(128, JAVA_LONG);

    private final MethodHandle pipe2 = function("pipe2", ADDRESS, JAVA_INT);
    private final MethodHandle close = function("close", JAVA_INT);
    private final MethodHandle kill = function("kill", JAVA_INT, JAVA_INT);
    private final MethodHandle getpgid = function("getpgid", JAVA_INT);
    private final MethodHandle waitpid = function("waitpid", JAVA_INT, ADDRESS, JAVA_INT);
    private final MethodHandle sigfillset = function("sigfillset", ADDRESS);
    private final MethodHandle spawn = function("posix_spawnp", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private final MethodHandle initActions = function("posix_spawn_file_actions_init", ADDRESS);
    private final MethodHandle addDup2 = function("posix_spawn_file_actions_adddup2", ADDRESS, JAVA_INT, JAVA_INT);
    private final MethodHandle addClose = function("posix_spawn_file_actions_addclose", ADDRESS, JAVA_INT);
    private final MethodHandle destroyActions = function("posix_spawn_file_actions_destroy", ADDRESS);
    private final MethodHandle initAttributes = function("posix_spawnattr_init", ADDRESS);
    private final MethodHandle setFlags = function("posix_spawnattr_setflags", ADDRESS, JAVA_SHORT);
    private final MethodHandle setDefaultSignals = function("posix_spawnattr_setsigdefault", ADDRESS, ADDRESS);
    private final MethodHandle destroyAttributes = function("posix_spawnattr_destroy", ADDRESS);

    record Pipe(int readEnd, int writeEnd) {}

    record Reaped(int pid, ExitStatus status) {}

    /** The file is neither a binary nor a script that names its interpreter. */
    static final class UnknownFormatException extends IOException {
        UnknownFormatException(String message) {
            super(message);
        }
    }

    private static MethodHandle function(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(JAVA_INT, arguments));
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable impossible) {
            throw new IllegalStateException("a C function throws nothing", impossible);
        }
    }

    /** Calls a function that returns an error number. */
    private static void check(MethodHandle function, Object... arguments) throws IOException {
        int error = (int) call(function, arguments);
        if (error != 0) {
            MemorySegment text =
                    (MemorySegment) call(function("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT)), error);
            String message = text.reinterpret(Integer.MAX_VALUE).getString(0);
            throw error == ENOEXEC ? new UnknownFormatException(message) : new IOException(message);
        }
    }

    /**
     * Makes this process the parent of its orphaned descendants, and keeps exit statuses even if it was started with SIGCHLD ignored.
     *
     * @return false if the kernel does not allow the first
     */
    boolean adoptOrphans() {
        call(function("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS)), SIGCHLD, MemorySegment.NULL);
        MethodHandle prctl = function(
                "prctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG), Linker.Option.firstVariadicArg(1));
        return (int) call(prctl, PR_SET_CHILD_SUBREAPER, 1L) == 0;
    }

    Pipe pipe() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(JAVA_INT, 2);
            if ((int) call(pipe2, ends, O_CLOEXEC) != 0) {
                throw new IOException("Too many open files");
            }
            return new Pipe(ends.getAtIndex(JAVA_INT, 0), ends.getAtIndex(JAVA_INT, 1));
        }
    }

    void close(Pipe pipe) {
        call(close, pipe.readEnd());
        call(close, pipe.writeEnd());
    }

    /** Returns whether the group has a process. Signal 0 only checks that. */
    boolean signalGroup(int group, int signal) {
        return (int) call(kill, -group, signal) == 0;
    }

    int groupOf(long pid) {
        return (int) call(getpgid, (int) pid);
    }

    /** Waits until any child has ended. Returns empty if there is none, or if a signal has interrupted the wait. */
    Optional<Reaped> reap() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(JAVA_INT);
            int pid = (int) call(waitpid, -1, status, 0);
            return pid < 0
                    ? Optional.empty()
                    : Optional.of(new Reaped(pid, ExitStatus.ofWaitStatus(status.get(JAVA_INT, 0))));
        }
    }

    /**
     * Starts a program as the leader of a new session and process group, with no signal blocked or ignored.
     *
     * @param standard the descriptors that become its standard input, output and error
     * @param closed the descriptors that it must not inherit
     * @return its process ID
     */
    int spawn(List<byte[]> command, List<byte[]> environment, List<Integer> standard, List<Integer> closed)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment actions = arena.allocate(OPAQUE);
            MemorySegment attributes = arena.allocate(OPAQUE);
            check(initActions, actions);
            try {
                for (int target = 0; target < standard.size(); target++) {
                    check(addDup2, actions, standard.get(target), target);
                }
                for (int descriptor : closed) {
                    check(addClose, actions, descriptor);
                }
                MemorySegment allSignals = arena.allocate(OPAQUE);
                call(sigfillset, allSignals);
                check(initAttributes, attributes);
                check(setDefaultSignals, attributes, allSignals);
                check(setFlags, attributes, (short)
                        (POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK));
                MemorySegment pid = arena.allocate(JAVA_INT);
                MemorySegment argv = strings(arena, command);
                check(spawn, pid, argv.get(ADDRESS, 0), actions, attributes, argv, strings(arena, environment));
                return pid.get(JAVA_INT, 0);
            } finally {
                call(destroyAttributes, attributes);
                call(destroyActions, actions);
            }
        }
    }

    /** An arena's memory is zeroed, which ends the array and each string. */
    private static MemorySegment strings(Arena arena, List<byte[]> strings) {
        MemorySegment array = arena.allocate(ADDRESS, strings.size() + 1L);
        for (int index = 0; index < strings.size(); index++) {
            byte[] bytes = strings.get(index);
            array.setAtIndex(
                    ADDRESS,
                    index,
                    arena.allocate(JAVA_BYTE, bytes.length + 1L).copyFrom(MemorySegment.ofArray(bytes)));
        }
        return array;
    }
}

package io.millrace.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * A parser and the properties that it must have for any input. {@code scripts/fuzz} runs a subclass {@code NameFuzzTest} under
 * Jazzer. As a unit test, it checks its seeds and the inputs in {@code src/test/fuzz/Name}, each of which failed once.
 */
public abstract class FuzzTarget {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Returns valid inputs, from which the search starts. */
    protected abstract List<byte[]> seeds() throws Exception;

    /**
     * Parses any input, and throws if a property is violated.
     *
     * @return whether the parser accepted the input
     */
    protected abstract boolean check(byte[] input) throws Exception;

    /** Runs a repeatable parse, and fails if it allocates more than {@code maxBytes} on the heap. */
    protected static <T> T allocatingAtMost(long maxBytes, Callable<T> parse) throws Exception {
        for (boolean first = true; ; first = false) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            T result = parse.call();
            long allocatedBytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocatedBytes <= maxBytes) {
                return result;
            }
            if (!first) { // The first run may have loaded classes.
                throw new AssertionError("allocated " + allocatedBytes + " bytes, but the limit is " + maxBytes);
            }
        }
    }

    @Test
    void acceptsItsSeeds() throws Exception {
        List<byte[]> seeds = seeds();

        assertThat(seeds).isNotEmpty();
        for (int index = 0; index < seeds.size(); index++) {
            assertThat(check(seeds.get(index))).as("seed %d is accepted", index).isTrue();
        }
    }

    @TestFactory
    List<DynamicTest> handlesTheInputsThatFailedOnce() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Path file : regressionInputs()) {
            tests.add(DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(Files.readAllBytes(file))));
        }
        return tests;
    }

    List<Path> regressionInputs() throws IOException {
        Path directory = Path.of("src/test/fuzz", getClass().getSimpleName().replace("FuzzTest", ""));
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}

package io.millrace.server.bootstrap;

import ch.qos.logback.classic.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.LoggerFactory;

/** Runs the {@link DamageTrial}s of consecutive seeds. The arguments are a duration, such as {@code 30m}, and optionally the first seed. */
public final class DamageSearch {
    private static final int TRIALS_PER_HISTORY = 100;

    private DamageSearch() {}

    public static void main(String[] arguments) throws Exception {
        long limitNanos = Duration.parse("PT" + arguments[0]).toNanos();
        long firstSeed =
                arguments.length > 1 ? Long.parseLong(arguments[1]) : System.currentTimeMillis() / 1_000 * 1_000;
        // A failure lists the warnings of its own trial.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAndStopAllAppenders();
        Path directory = Files.createTempDirectory("millrace-damage");
        long startNanos = System.nanoTime();
        List<String> failures = new ArrayList<>();
        long trials = run(directory, firstSeed, done -> System.nanoTime() - startNanos < limitNanos, failure -> {
            failures.add(failure);
            System.out.println("FAILURE " + failure);
        });
        SmallInstallation.delete(directory);
        System.out.printf(
                "%s: %s trials from seed %s, %s failures%n",
                failures.isEmpty() ? "PASSED" : "FAILED", trials, firstSeed, failures.size());
        System.exit(failures.isEmpty() ? 0 : 1);
    }

    /** Runs one trial, and more while {@code continues} accepts their number. Returns that number. */
    static long run(Path directory, long firstSeed, LongPredicate continues, Consumer<String> failures)
            throws Exception {
        long seed = firstSeed;
        do {
            long number = Math.floorDiv(seed, TRIALS_PER_HISTORY);
            Path files = directory.resolve("history");
            InstallationHistory history = new InstallationHistory(files, number);
            do {
                try {
                    DamageTrial.run(history, seed).forEach(failures);
                } catch (AssertionError failed) {
                    failures.accept("seed " + seed + ", " + Utils.stackTrace(failed));
                }
                seed++;
            } while (seed % TRIALS_PER_HISTORY != 0 && continues.test(seed - firstSeed));
            SmallInstallation.delete(files);
            System.out.println((seed - firstSeed) + " trials from seed " + firstSeed);
        } while (continues.test(seed - firstSeed));
        return seed - firstSeed;
    }
}

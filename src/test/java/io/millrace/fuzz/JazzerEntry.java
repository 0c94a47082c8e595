package io.millrace.fuzz;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The class that Jazzer calls. It adapts one {@link FuzzTarget}. */
public final class JazzerEntry {
    private static @Nullable FuzzTarget target;

    private JazzerEntry() {}

    /** Takes the class of the target, and the corpus directory, which receives the seeds. */
    public static void fuzzerInitialize(String[] arguments) throws Exception {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .getLoggerContext().getLoggerList().stream().forEach(logger -> logger.setLevel(Level.OFF));
        Constructor<?> constructor = Class.forName(arguments[0]).getDeclaredConstructor();
        constructor.setAccessible(true);
        FuzzTarget created = (FuzzTarget) constructor.newInstance();
        Path corpus = Path.of(arguments[1]);
        List<byte[]> seeds = created.seeds();
        for (int index = 0; index < seeds.size(); index++) {
            Files.write(corpus.resolve("seed-" + index), seeds.get(index));
            created.check(seeds.get(index)); // Instruments the parser, so that the first input does not count as slow.
        }
        for (Path input : created.regressionInputs()) {
            Files.write(corpus.resolve(input.getFileName()), Files.readAllBytes(input));
        }
        target = created;
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Objects.requireNonNull(target).check(input);
    }
}

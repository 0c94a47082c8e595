package io.millrace.ageing;

import io.millrace.fault.history.Growth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The measured series, each judged by {@link Growth}. Their number and length do not depend on the length of the run. Thread-safe. */
final class Samples {
    private final long startNanos = System.nanoTime();
    private final Map<String, Map<String, Series>> measures = new LinkedHashMap<>();

    record Point(double minutes, double value) {}

    record Series(Growth growth, List<Point> points) {}

    /**
     * @param source the broker, or empty for the cluster
     * @param tolerance the rise that is too small to count as growth
     */
    synchronized void add(String measure, String source, double tolerance, double value) {
        Series series = measures.computeIfAbsent(measure, none -> new TreeMap<>())
                .computeIfAbsent(
                        source,
                        none -> new Series(new Growth((source + " " + measure).strip(), tolerance), new ArrayList<>()));
        series.growth().add(value);
        series.points().add(new Point((System.nanoTime() - startNanos) / 60e9, value));
    }

    synchronized List<Growth> growths() {
        return measures.values().stream()
                .flatMap(sources -> sources.values().stream())
                .map(Series::growth)
                .toList();
    }

    /** Replaces {@code samples.csv} and {@code plots.svg}. */
    synchronized void write(Path directory) throws IOException {
        StringBuilder csv = new StringBuilder("measure,source,minutes,value\n");
        measures.forEach((measure, sources) -> sources.forEach((source, series) -> series.points()
                .forEach(point -> csv.append(String.format(
                        Locale.ROOT, "\"%s\",%s,%.2f,%.3f\n", measure, source, point.minutes(), point.value())))));
        Files.writeString(directory.resolve("samples.csv"), csv);
        Files.writeString(
                directory.resolve("plots.svg"), Plots.draw(measures, (System.nanoTime() - startNanos) / 60e9));
    }
}

package io.millrace.ageing;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Draws one panel for each measure, with a line for each broker, as an SVG image. Stateless. */
final class Plots {
    private static final List<String> COLORS = List.of("#0072b2", "#e69f00", "#009e73");
    private static final int COLUMNS = 4;
    private static final int WIDTH = 240;
    private static final int HEIGHT = 100;
    private static final int MARGIN = 60;

    private Plots() {}

    static String draw(Map<String, Map<String, Samples.Series>> measures, double minutes) {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s %s" font-family="sans-serif" font-size="12">
                <rect width="100%%" height="100%%" fill="white"/>
                """.formatted(
                COLUMNS * (WIDTH + MARGIN) + 20, (measures.size() + COLUMNS - 1) / COLUMNS * (HEIGHT + MARGIN)));
        int index = 0;
        for (var measure : measures.entrySet()) {
            svg.append("<g transform=\"translate(%s %s)\">\n"
                    .formatted(
                            MARGIN + index % COLUMNS * (WIDTH + MARGIN),
                            MARGIN / 2 + index / COLUMNS * (HEIGHT + MARGIN)));
            svg.append(panel(measure.getKey(), List.copyOf(measure.getValue().values()), minutes))
                    .append("</g>\n");
            index++;
        }
        return svg.append("</svg>\n").toString();
    }

    private static String panel(String title, List<Samples.Series> lines, double minutes) {
        double top = Math.max(
                1,
                lines.stream()
                        .flatMap(line -> line.points().stream())
                        .mapToDouble(Samples.Point::value)
                        .max()
                        .orElse(0));
        StringBuilder svg = new StringBuilder(String.format(
                Locale.ROOT,
                """
                <text y="-8" fill="%s">%s</text>
                <path d="M0 0v%sh%s" fill="none" stroke="#999"/>
                <g text-anchor="end"><text x="-4" y="8">%.0f</text><text x="-4" y="%3$s">0</text><text x="%4$s" y="%3$s" dy="14">%.0f min</text></g>
                """,
                lines.stream().anyMatch(line -> line.growth().goesOn()) ? "red" : "black",
                title,
                HEIGHT,
                WIDTH,
                top,
                minutes));
        for (int line = 0; line < lines.size(); line++) {
            svg.append("<polyline fill=\"none\" stroke=\"%s\" points=\"%s\"/>\n"
                    .formatted(
                            COLORS.get(line % COLORS.size()),
                            lines.get(line).points().stream()
                                    .map(point -> String.format(
                                            Locale.ROOT,
                                            "%.1f,%.1f",
                                            WIDTH * point.minutes() / minutes,
                                            HEIGHT * (1 - point.value() / top)))
                                    .collect(Collectors.joining(" "))));
        }
        return svg.toString();
    }
}

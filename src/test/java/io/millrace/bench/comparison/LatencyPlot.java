package io.millrace.bench.comparison;

import java.util.List;
import java.util.Locale;

/** Draws the worst latency of each {@link Meter#TIMELINE_STEP} as an SVG image with a logarithmic axis. Stateless. */
final class LatencyPlot {
    private static final List<String> COLORS = List.of("#999999", "#e69f00", "#0072b2", "#009e73", "#cc79a7");
    private static final int LEFT = 70;
    private static final int WIDTH = 780;
    private static final int BOTTOM = 330;
    private static final int DECADE = 90;
    private static final double MAX_MS = 1_000;

    private LatencyPlot() {}

    static String draw(String title, List<String> names, List<Measurement> rounds) {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 880 360" font-family="sans-serif" font-size="13">
                <rect width="880" height="360" fill="white"/>
                """);
        svg.append(text(
                LEFT, 20, "black", title + ": the slowest request of every " + Meter.TIMELINE_STEP.toMillis() + " ms"));
        for (int ms = 1; ms <= MAX_MS; ms *= 10) {
            svg.append("<path d=\"M%s %sh%s\" stroke=\"#ddd\"/>\n".formatted(LEFT, y(ms), WIDTH));
            svg.append(text(5, y(ms) + 4, "black", ms + " ms"));
        }
        double seconds = rounds.get(0).seconds();
        for (int second = 0; second <= seconds; second += 10) {
            svg.append(text(LEFT + (int) (WIDTH * second / seconds) - 8, BOTTOM + 20, "black", second + " s"));
        }
        for (int column = 0; column < names.size(); column++) {
            String color = COLORS.get(column % COLORS.size());
            svg.append(text(LEFT + column * WIDTH / names.size(), 42, color, names.get(column)));
            svg.append("<polyline fill=\"none\" stroke=\"").append(color).append("\" points=\"");
            List<Long> worst = rounds.get(column).latencies().worstNanosOverTime();
            for (int step = 0; step < worst.size(); step++) {
                if (worst.get(step) > 0) {
                    svg.append(LEFT + WIDTH * step / worst.size())
                            .append(',')
                            .append(y(worst.get(step) / 1e6))
                            .append(' ');
                }
            }
            svg.append("\"/>\n");
        }
        return svg.append("</svg>\n").toString();
    }

    private static int y(double ms) {
        return BOTTOM - (int) Math.round(DECADE * Math.log10(Math.max(1, Math.min(MAX_MS, ms))));
    }

    private static String text(int x, int y, String color, String content) {
        return String.format(
                Locale.ROOT,
                "<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>\n",
                x,
                y,
                color,
                content.replace("&", "&amp;").replace("<", "&lt;"));
    }
}

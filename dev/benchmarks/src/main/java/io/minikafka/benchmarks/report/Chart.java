package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;
import java.util.List;
import java.util.Locale;

/** An SVG of the {@link Headline}s. Each has its own scale. A bar is a median, and the line at its end the range of the runs. */
final class Chart {
    private static final int WIDTH = 860;
    private static final int MARGIN = 12;
    private static final int BARS_LEFT = 300;
    private static final int LONGEST_BAR = 360;
    private static final int LINE = 17;

    private final StringBuilder shapes = new StringBuilder();
    private int top = MARGIN;

    private Chart() {}

    static String of(Results results) {
        Chart chart = new Chart();
        for (Headline headline : Headline.ALL) {
            headline.in(results).ifPresent(row -> chart.add(headline.title(), row));
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
                <rect width="100%%" height="100%%" fill="#fff"/>
                %s</svg>
                """, WIDTH, chart.top, chart.shapes);
    }

    private void add(String title, Row row) {
        boolean isHigherBetter = row.measurement().metric().better() == Metric.Better.HIGHER;
        text(MARGIN, top, " font-weight=\"bold\"", title);
        text(
                MARGIN,
                top + LINE,
                " fill=\"#57606a\"",
                row.unit() + (isHigherBetter ? ", more" : ", less") + " is better");
        List<String> systems = row.measurement().systems();
        double largest = systems.stream()
                .mapToDouble(system -> row.runsOf(system).max())
                .max()
                .orElseThrow();
        double scale = LONGEST_BAR / largest;
        for (String system : systems) {
            Spread runs = row.runsOf(system);
            shapes.append(String.format(
                    Locale.ROOT,
                    "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"13\" fill=\"%s\"/><path d=\"M%.1f %d.5H%.1f\" stroke=\"#000\"/>\n",
                    BARS_LEFT,
                    top + 1,
                    runs.median() * scale,
                    system.startsWith(Measurement.OURS) ? "#4c8df6" : "#b3bac5",
                    BARS_LEFT + runs.min() * scale,
                    top + 7,
                    BARS_LEFT + runs.max() * scale));
            text(BARS_LEFT + (int) (runs.max() * scale) + 6, top, "", system + ": " + row.median(system));
            top += LINE;
        }
        top += MARGIN + (systems.size() < 2 ? LINE : 0);
    }

    private void text(int left, int lineTop, String style, String text) {
        shapes.append("<text x=\"" + left + "\" y=\"" + (lineTop + 12) + "\"" + style + ">" + text + "</text>\n");
    }
}

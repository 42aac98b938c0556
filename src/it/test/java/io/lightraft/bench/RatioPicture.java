package io.lightraft.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws the ratios of Lightraft's figures to its peers' as an SVG. Each group has its own scale. */
final class RatioPicture {

    private static final int LINE_HEIGHT = 16;
    private static final int LEFT = 330;
    private static final int LONGEST_BAR = 380;

    record Bar(String title, double median, double lowest, double highest) {}

    private final Map<String, List<Bar>> groups = new LinkedHashMap<>();

    void addGroup(String heading, List<Bar> bars) {
        groups.put(heading, bars);
    }

    String svg() {
        StringBuilder shapes = new StringBuilder();
        int y = 0;
        for (Map.Entry<String, List<Bar>> group : groups.entrySet()) {
            double scale = LONGEST_BAR
                    / group.getValue().stream().mapToDouble(Bar::highest).reduce(1, Math::max);
            y += 2 * LINE_HEIGHT;
            int top = y;
            for (Bar bar : group.getValue()) {
                shapes.append(draw(bar, y, scale));
                y += LINE_HEIGHT;
            }
            shapes.append(String.format(Locale.ROOT, """
                    <text x="380" y="%d" text-anchor="middle" font-weight="bold">%s</text>
                    <path d="M%.0f %dV%d" stroke="black" stroke-dasharray="3"/>
                    """, top - 8, group.getKey(), LEFT + scale, top - 3, y));
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="760" height="%s" font-family="sans-serif" font-size="12">
                <rect width="100%%" height="100%%" fill="white"/>
                %s<text x="380" y="%s" text-anchor="middle">Medians and ranges. The dashed line is PostgreSQL, whose reads all go to its primary. Each group includes our worst result.</text>
                </svg>
                """.formatted(y + 2 * LINE_HEIGHT, shapes, y + 20);
    }

    private static String draw(Bar bar, int y, double scale) {
        return String.format(
                Locale.ROOT,
                """
                <g transform="translate(%d %d)"><text x="-8" y="10" text-anchor="end">%s</text>\
                <rect width="%.0f" height="12" fill="%s"/><path d="M%.0f 6H%.0f" stroke="black"/>\
                <text x="%d" y="10">%.2f</text></g>
                """,
                LEFT,
                y,
                bar.title,
                bar.median * scale,
                bar.median < 1 ? "#e8a860" : "#78a8d8",
                bar.lowest * scale,
                bar.highest * scale,
                LONGEST_BAR + 10,
                bar.median);
    }
}

package io.lightraft.bench;

import java.util.Locale;
import java.util.Map;

/** Draws the ratios of Lightraft's figures to a peer's as an SVG. */
final class RatioPicture {

    private RatioPicture() {}

    /** Returns an SVG with a bar for each ratio, and a line where both systems would be equal. */
    static String of(Map<String, Double> ratios, String peer) {
        double longest = 1;
        for (double ratio : ratios.values()) {
            longest = Math.max(longest, ratio);
        }
        int width = (int) Math.min(200, 370 / longest);
        StringBuilder bars = new StringBuilder();
        int y = 10;
        for (Map.Entry<String, Double> ratio : ratios.entrySet()) {
            bars.append("<text x=\"330\" y=\"%d\" text-anchor=\"end\">%s</text>".formatted(y + 13, ratio.getKey()));
            bars.append("<rect x=\"340\" y=\"%d\" width=\"%.0f\" height=\"16\" fill=\"#4878a8\"/>"
                    .formatted(y, ratio.getValue() * width));
            bars.append(String.format(
                            Locale.ROOT,
                            "<text x=\"%.0f\" y=\"%d\">%.2f</text>",
                            345 + ratio.getValue() * width,
                            y + 13,
                            ratio.getValue()))
                    .append('\n');
            y += 22;
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="760" height="%d" font-family="sans-serif" font-size="12">
                <rect width="760" height="%d" fill="white"/>
                %s<line x1="%d" x2="%d" y1="5" y2="%d" stroke="black" stroke-dasharray="4"/>
                <text x="%d" y="%d">%s = 1</text>
                </svg>
                """.formatted(y + 25, y + 25, bars, 340 + width, 340 + width, y, 345 + width, y + 12, peer);
    }
}

package io.lightraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The manual's page of results. Each table stands between two comments, and the picture is drawn from the tables. */
final class ResultsPage {

    private static final String PAGE = "performance.md";
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (?:`[^`]+`: )?([^|]+) \\|.*\\| ([\\d.]+) \\(([\\d.]+) to ([\\d.]+)\\) \\|$");

    /** A part of the picture. It has a table's rows that begin with the pattern, and the one with the lowest ratio. */
    private record Group(String table, String heading, String rows) {}

    private static final List<Group> PICTURE = List.of(
            new Group("zones", "The starter, three instances 1 ms apart: speed of a request (PostgreSQL = 1)", ".*"),
            new Group("first-zone", "The same, only in the zone of PostgreSQL's primary", "`(page|buy)`"),
            new Group("remote", "Remote clients, nodes 2 ms apart: transactions per second", "`\\w+`, 10 "),
            new Group("transactions", "32 clients, no delay between nodes: transactions per second", "`(edit|tpcc)`"));

    private final Path folder;

    ResultsPage(Path manual, Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve(PAGE), Files.readString(manual.resolve(PAGE)));
    }

    void write(Table table, String conditions) throws IOException {
        String before = Files.readString(folder.resolve(PAGE));
        Matcher place = find(table.name, before);
        String page = before.substring(0, place.start(1)) + "\n\n" + table.markdown() + "\n*" + conditions + ".*\n\n"
                + before.substring(place.end(1));
        Files.writeString(folder.resolve(PAGE), page);

        RatioPicture picture = new RatioPicture();
        PICTURE.forEach(group -> picture.addGroup(group.heading, bars(group, page)));
        Files.writeString(folder.resolve("performance.svg"), picture.svg());
    }

    private static List<RatioPicture.Bar> bars(Group group, String page) {
        Pattern shown = Pattern.compile("\\| " + group.rows);
        List<MatchResult> rows =
                ROW.matcher(find(group.table, page).group(1)).results().toList();
        Optional<MatchResult> worst =
                rows.stream().min(Comparator.comparingDouble(row -> Double.parseDouble(row.group(2))));
        return rows.stream()
                .filter(row -> shown.matcher(row.group()).lookingAt() || worst.equals(Optional.of(row)))
                .map(row -> new RatioPicture.Bar(
                        row.group(1).replace("`", ""),
                        Double.parseDouble(row.group(2)),
                        Double.parseDouble(row.group(3)),
                        Double.parseDouble(row.group(4))))
                .toList();
    }

    private static Matcher find(String table, String page) {
        String start = "<!-- generated: " + table + " -->";
        Matcher place =
                Pattern.compile(start + "(.*?)<!-- end -->", Pattern.DOTALL).matcher(page);
        if (!place.find()) {
            throw new IllegalStateException(PAGE + " lacks the lines " + start + " and <!-- end -->");
        }
        return place;
    }
}

package io.lightraft.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A block of code in the manual. A comment before it, which readers don't see, can repeat what the text says about it:
 * {@code <!-- runs with: nc, types=declared -->}, or {@code <!-- not run: the reason -->}.
 *
 * @param doors {@link #NC}, or the options of a JDBC URL. Empty if the page gives none for this example
 */
record Example(Path page, int line, String language, String code, List<String> doors) {

    static final String NC = "nc";
    static final String RECOMMENDED = "compatibility=postgresql-15";

    private static final Pattern BLOCK = Pattern.compile(
            "(?ms)^(?: *<!-- (?:runs with: ([^\\n]+)|(not run): [^\\n]+) -->\\s+)?( *```(\\w*)\\n)(.*?)^ *```$");
    private static final Pattern URL = Pattern.compile(
            "(?m)^spring\\.datasource\\.url=jdbc:lightraft://[^?\\s]*\\??(\\S*)|^lightraft\\.jdbc\\.(\\S+)");
    private static final Pattern OPTION = Pattern.compile("`(compatibility=[\\w-]+)`");

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("docs"))) {
            return Stream.concat(
                            Stream.of(Path.of("README.md")),
                            files.filter(file -> file.toString().endsWith(".md"))
                                    .sorted())
                    .toList();
        }
    }

    static List<Example> of(Path page) {
        try {
            return of(page, Files.readString(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A URL holds until the next one. Before the first, the option that the page's first paragraph names does. */
    static List<Example> of(Path page, String markdown) {
        String text = markdown.replace("\r\n", "\n");
        List<String> ofPage = OPTION.matcher(text.split("\n\n", 3)[1])
                .results()
                .limit(1)
                .map(option -> option.group(1))
                .toList();
        List<Example> examples = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(text).results().toList()) {
            String code = block.group(5).stripTrailing().stripIndent();
            Matcher url = URL.matcher(code);
            if (url.find()) {
                ofPage = List.of(url.group(1) != null ? url.group(1) : url.group(2));
            }
            if (block.group(2) == null) {
                int line = (int) text.substring(0, block.end(3)).lines().count();
                List<String> doors =
                        block.group(1) == null ? ofPage : List.of(block.group(1).split(", "));
                examples.add(new Example(page, line, block.group(4), code, doors));
            }
        }
        return examples;
    }

    /** Returns its SQL: all of an SQL block, and of Java what it passes to Spring's {@code JdbcClient}. */
    List<SqlStatement> statements() {
        if (language.equals("java")) {
            return SqlStatement.split(Pattern.compile("\\.sql\\(\"([^\"]+)\"\\)")
                    .matcher(code)
                    .results()
                    .map(call -> call.group(1) + ";")
                    .collect(Collectors.joining("\n")));
        }
        boolean lacksLabel = language.isEmpty()
                && code.matches("(?s)(SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER|DROP|BEGIN|PRAGMA|WITH|SET)\\b.*");
        return language.equals("sql") || lacksLabel ? SqlStatement.split(code) : List.of();
    }

    @Override
    public String toString() {
        return page + ":" + line;
    }
}

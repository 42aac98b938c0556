package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;

/**
 * A few tables, and templates of statements that meet on their rows. In the resource {@code workloads/subjects.txt} a
 * subject has a name after "==", its schema, a line "--" and its statements:
 *
 * <pre>
 * {x|y}           one of the alternatives
 * $a $b $c        numbers from 1 to 4, as literals or parameters; $A is the text 'k1' if $a is 1
 * $n              a number that no other statement has
 * $KEY            the type of a column whose values are generated. The next column must tell the rows apart
 * $NEW            NULL, for which a virtual table generates a rowid
 * ~ t WHERE ...   after a statement: rows that it must lock although it may not change them
 * </pre>
 */
record Subject(String name, List<String> schema, List<String> statements) {

    static final List<Subject> ALL = read();

    private static final Pattern CHOICE = Pattern.compile("\\{([^}]*)}");
    private static final Pattern VARIABLE = Pattern.compile("\\$([abcnABC])\\b");
    private static final Pattern LOCKING = Pattern.compile(" FOR (UPDATE|NO KEY UPDATE|SHARE)( OF \\w+)?");

    /** A statement of a schema, as Lightraft and the {@link Reference} get it. */
    record Definition(String sent, String plain) {}

    /**
     * A statement, as Lightraft and the {@link Reference} get it.
     *
     * @param number differs between the statements of a script
     * @param locks a table and a WHERE clause
     */
    record Sql(int number, Statement sent, String plain, Optional<String> locks) {

        static Sql of(String text) {
            return new Sql(0, Statement.of(text), text, Optional.empty());
        }

        boolean isQuery() {
            return plain.startsWith("SELECT");
        }

        @Override
        public String toString() {
            return sent.sql() + (sent.positional().isEmpty() ? "" : " " + sent.positional());
        }
    }

    private static List<Subject> read() {
        try {
            String text = new ClassPathResource("workloads/subjects.txt").getContentAsString(StandardCharsets.UTF_8);
            return Arrays.stream(text.split("\n== "))
                    .skip(1)
                    .map(Subject::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Subject parse(String text) {
        List<String> lines = text.strip().lines().toList();
        int divider = lines.indexOf("--");
        return new Subject(lines.get(0), lines.subList(1, divider), lines.subList(divider + 1, lines.size()));
    }

    List<Definition> definitions(Random random) {
        List<Definition> definitions = new ArrayList<>();
        for (String template : schema) {
            String text = choose(template, random);
            definitions.add(new Definition(
                    text.replace("$KEY", choose("INTEGER PRIMARY KEY{| AUTOINCREMENT}", random)),
                    text.replace("$KEY", "INTEGER PRIMARY KEY AUTOINCREMENT")));
        }
        return definitions;
    }

    Sql statement(int number, Random random) {
        String[] parts = choose(statements.get(random.nextInt(statements.size())), random)
                .split(" ~ ");
        Map<String, Long> numbers = Map.of(
                "a", random.nextLong(1, 5), "b", random.nextLong(1, 5), "c", random.nextLong(1, 5), "n", 100L + number);
        String text = parts[0].replace("$NEW", "NULL");
        Statement sent = random.nextBoolean() ? Statement.of(withLiterals(text, numbers)) : bound(text, numbers);
        String plain = LOCKING.matcher(withLiterals(parts[0], numbers))
                .replaceAll("")
                .replace("$NEW", Long.toString(GeneratedKeys.firstOf(number)));
        Optional<String> locks = Arrays.stream(parts).skip(1).findFirst();
        return new Sql(number, sent, plain, locks.map(rows -> withLiterals(rows, numbers)));
    }

    private static String withLiterals(String text, Map<String, Long> numbers) {
        return VARIABLE.matcher(text).replaceAll(variable -> {
            Object value = valueOf(variable.group(1), numbers);
            return value instanceof String ? "'" + value + "'" : value.toString();
        });
    }

    private static Statement bound(String text, Map<String, Long> numbers) {
        List<Object> values = VARIABLE.matcher(text)
                .results()
                .map(variable -> valueOf(variable.group(1), numbers))
                .toList();
        return new Statement(VARIABLE.matcher(text).replaceAll("?"), values, Map.of());
    }

    private static Object valueOf(String variable, Map<String, Long> numbers) {
        return numbers.containsKey(variable)
                ? numbers.get(variable)
                : "k" + numbers.get(variable.toLowerCase(Locale.ROOT));
    }

    private static String choose(String template, Random random) {
        return CHOICE.matcher(template).replaceAll(choice -> {
            String[] alternatives = choice.group(1).split("\\|", -1);
            return alternatives[random.nextInt(alternatives.length)].replace("$", "\\$");
        });
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.lightraft.sql.function;

import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/** Calls every function of a connection with each kind of value, using the process's clock, zone and locale. */
final class FunctionSurvey {

    /** The argument values. They are SQL text, because a parameter can't hold text that isn't UTF-8. */
    static final List<String> VALUES = List.of(
            "NULL",
            "0",
            "-1",
            "3",
            "9223372036854775807",
            "0.5",
            "1.5",
            "-0.7",
            "1e300",
            "'16'",
            "'2.5'",
            "''",
            "x''",
            "'a b'",
            "'Zoë İı ß'",
            "x'5a6fc3ab'",
            "CAST(x'c3' AS TEXT)",
            "CAST(x'61f0' AS TEXT)",
            "'a' || char(0) || 'b'",
            "'now'",
            "'NOW'",
            "x'6e6f77'",
            "'now' || char(0) || 'x'",
            "CAST(x'6e6f7700' AS TEXT)",
            "'subsec'",
            "x'737562736563'",
            "'localtime'",
            "x'6c6f63616c74696d65'",
            "'localtime' || char(0)",
            "'utc'",
            "x'757463'",
            "'2024-07-01 12:00'",
            "1720000000",
            "'unixepoch'",
            "'+1 day'",
            "'%s %f'",
            "'[1,{\"a\":2}]'",
            "'$[0]'",
            "hex(zeroblob(1000))");

    private static final int MAX_SHOWN = 200;

    private final Connection connection;
    private final int pairs;
    private final Map<String, String> answers = new LinkedHashMap<>();

    private FunctionSurvey(Connection connection, int pairs) {
        this.connection = connection;
        this.pairs = pairs;
    }

    /** Runs in a separate process, and prints either a writer's answers or the math fingerprint. */
    public static void main(String[] arguments) throws SQLException {
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        if (arguments[0].equals("fingerprint")) {
            out.println(MathFingerprint.ofThisMachine());
        } else {
            int pairs = Integer.parseInt(arguments[1]);
            writer(Rules.NEWEST, pairs).forEach((call, answer) -> out.println(call + "\t" + answer));
        }
        out.flush();
    }

    static Map<String, String> writer(Rules rules, int pairs) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                DeterministicFunctions functions =
                        new DeterministicFunctions((SQLiteConnection) connection, 1_000_000, rules)) {
            new NodeFunctions((SQLiteConnection) connection, rules);
            functions.use(new Moment(1_700_000_000_123L, 5), 1);
            return new FunctionSurvey(connection, pairs).run();
        }
    }

    /**
     * Returns a reader's answers. If the process's zone is UTC, a reader has SQLite's own functions, except those that
     * would crash the process.
     */
    static Map<String, String> reader(int pairs) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            NodeFunctions.replaceOnReader((SQLiteConnection) connection);
            try (DateFunctions dates = DateFunctions.ofReader((SQLiteConnection) connection)) {
                dates.use(System.currentTimeMillis());
                return new FunctionSurvey(connection, pairs).run();
            }
        }
    }

    private Map<String, String> run() throws SQLException {
        ((SQLiteConnection) connection).setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, 1_000_000);
        execute("CREATE TABLE v(x)");
        for (String value : VALUES) {
            execute("INSERT INTO v VALUES(" + value + ")");
        }
        List<String[]> functions = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(
                        "SELECT DISTINCT name, narg, type FROM pragma_function_list ORDER BY 1, 2");
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                functions.add(new String[] {rows.getString(1), rows.getString(2), rows.getString(3)});
            }
        }
        for (String[] function : functions) {
            if (!function[0].startsWith("->")) { // operators, the same as json_extract()
                call(function[0], Integer.parseInt(function[1]), function[2].equals("s"));
            }
        }
        return answers;
    }

    private void execute(String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    /**
     * Calls one function with the sample values.
     *
     * @param declared how many arguments it takes: -1 for any number, -2 - n for n or more
     */
    private void call(String name, int declared, boolean scalar) throws SQLException {
        if (!scalar) {
            String rest = declared == 2 ? ", 0.5" : declared == 3 ? ", 1, 2" : "";
            String call = name + "(" + (declared == 0 ? "" : "x" + rest) + ")";
            ask(
                    call + " OVER ()",
                    "SELECT group_concat(quote(y), ' ') FROM (SELECT " + call
                            + " OVER (ORDER BY rowid) y FROM v WHERE typeof(x) IN ('integer', 'real', 'null'))");
            ask(call, "SELECT quote(" + call + ") FROM v WHERE typeof(x) IN ('integer', 'real')");
            return;
        }
        Random random = new Random(name.hashCode());
        int least = declared < 0 ? Math.max(0, -declared - 2) : declared;
        int most = declared < 0 ? Math.max(least, 3) : declared;
        for (int arguments = least; arguments <= most; arguments++) {
            int all = (int) Math.pow(VALUES.size(), Math.min(arguments, 2));
            int calls = arguments < 2 ? all : Math.min(all, pairs);
            for (int i = 0; i < calls; i++) {
                List<String> values = new ArrayList<>();
                for (int k = 0; k < arguments; k++) {
                    int value = arguments < 2 || arguments == 2 && calls == all
                            ? (k == 0 ? i % VALUES.size() : i / VALUES.size())
                            : random.nextInt(VALUES.size());
                    values.add(VALUES.get(value));
                }
                String call = name + "(" + String.join(", ", values) + ")";
                ask(call, "SELECT quote(" + call + ")");
            }
        }
    }

    private void ask(String call, String sql) {
        String answer;
        try (PreparedStatement select = connection.prepareStatement(sql);
                ResultSet row = select.executeQuery()) {
            answer = row.next() ? shown(row.getString(1)) : "no row";
        } catch (SQLException e) {
            answer = "error: " + SqlErrors.message(e);
        }
        answers.put(call, answer.replaceAll("\\R", " "));
    }

    private static String shown(@Nullable String text) {
        return text == null
                ? "none"
                : text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "… " + text.hashCode();
    }
}

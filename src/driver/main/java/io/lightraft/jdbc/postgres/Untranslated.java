package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the construct of PostgreSQL or H2 for which a statement is refused, and says what to write instead. */
public final class Untranslated {

    /** The most tokens that a construct has. */
    private static final int MAX_WORDS = 5;

    /** @param words matches tokens in upper case, with one space between them */
    private record Construct(Pattern words, String advice) {

        Construct(String words, String advice) {
            this(Pattern.compile(words), advice);
        }

        static Construct call(String functions, String advice) {
            return new Construct("(" + functions + ") \\(", advice);
        }

        @SuppressWarnings("JdkObsolete") // hitEnd tells whether more input could match
        Optional<Range> findIn(Tokens tokens) {
            Matcher matcher = words.matcher("");
            for (int first = 0; first < tokens.size(); first++) {
                if (tokens.is(first - 1, "INTO", "REFERENCES", "TABLE", "EXISTS", ".")) {
                    continue; // a table may have the name of a function
                }
                StringJoiner read = new StringJoiner(" ");
                for (int last = first; last < Math.min(first + MAX_WORDS, tokens.size()); last++) {
                    if (matcher.reset(read.add(tokens.word(last)).toString()).matches()) {
                        return Optional.of(new Range(first, last));
                    } else if (!matcher.hitEnd()) {
                        break; // no further word can help
                    }
                }
            }
            return Optional.empty();
        }
    }

    private static final List<Construct> CONSTRUCTS = List.of(
            new Construct("(JOIN|,) LATERAL", "Use a subquery for each column, or json_each."),
            new Construct(
                    "AS \\( (INSERT|UPDATE|DELETE)", "WITH can only read. Run the write as a statement of its own."),
            new Construct("MERGE INTO", "Write INSERT … ON CONFLICT (key) DO UPDATE."),
            new Construct("LAST_VALUE FROM", "Write currval('name') for the last value of a sequence."),
            new Construct("START TRANSACTION", "Write BEGIN."),
            new Construct("LOCK TABLE|LOCK \\S+ IN", "Lock the rows with SELECT … FOR UPDATE."),
            new Construct("WITH TIES", "Keep the rows for which rank() OVER (ORDER BY …) is low enough."),
            new Construct("WITH ORDINALITY", "Select row_number() OVER (), or the key of json_each."),
            new Construct("WITHIN GROUP", "Write percentile_cont(x, 0.5), percentile_disc(x, 0.5) or median(x)."),
            new Construct("GROUPING SETS|(ROLLUP|CUBE) \\(", "Join a query for each grouping with UNION ALL."),
            new Construct("(INTERSECT|EXCEPT) ALL", "Leave out ALL, or write EXISTS or NOT EXISTS."),
            new Construct("ARRAY \\( SELECT", "Write (SELECT array_agg(x) FROM …)."),
            new Construct("IS (NOT )?UNKNOWN", "Write IS NULL."),
            new Construct("DECLARE \\S+ (CURSOR|SCROLL|NO)", "Read the result with setFetchSize."),
            new Construct("PREPARE \\S+ (AS|\\()", "Use a PreparedStatement."),
            new Construct("VACUUM (ANALYZE|FULL|\\()", "Write VACUUM or ANALYZE alone."),
            new Construct("TABLESAMPLE", "Write WHERE random() < 0.1."),
            new Construct("BETWEEN SYMMETRIC", "Write BETWEEN least(a, b) AND greatest(a, b)."),
            new Construct("OVERLAPS", "Write start1 < end2 AND start2 < end1."),
            new Construct("EXPLAIN (ANALYZE|VERBOSE|\\()", "Write EXPLAIN QUERY PLAN."),
            new Construct("(LISTEN|NOTIFY)|PG_NOTIFY \\(", "Read the change feed, as @OnChange does."),
            new Construct("REFRESH MATERIALIZED", "Use a view, or fill a table with INSERT … SELECT."),
            new Construct("@ @|(TO_|PLAINTO_|WEBSEARCH_TO_)TS(VECTOR|QUERY) \\(", "Search an FTS5 table with MATCH."),
            new Construct("& &", "Write x = ANY(array) for each value."),
            new Construct("# -", "Write doc - 'key', or json_remove(doc, '$.a.b')."),
            new Construct("\\? [|&]|\\? '.*'", "In a PreparedStatement, write the operator ? as ??."),
            new Construct("\\^", "Write power(x, y)."),
            new Construct("UNIQUE USING INDEX|KEY USING INDEX", "Drop the index, and list the key's columns."),
            Construct.call("FORMATDATETIME", "Use to_char or strftime."),
            Construct.call("TO_DATE|PARSEDATETIME", "Cast a text in ISO 8601, as in '2026-03-01'::date."),
            Construct.call(
                    "TO_TIMESTAMP",
                    "Cast a text in ISO 8601, or write timestamptz '1970-01-01 00:00Z' + seconds * INTERVAL '1 second'."),
            Construct.call(
                    "MAKE_DATE|MAKE_TIMESTAMP",
                    "Write date '2000-01-01' + make_interval(year - 2000, month - 1, 0, day - 1)."),
            Construct.call("ARRAY_TO_STRING", "Write string_agg(x, ', ') in place of array_agg."),
            Construct.call("ARRAY_APPEND", "Arrays are JSON: write json_insert(tags, '$[#]', x)."),
            Construct.call("JSONB?_TYPEOF", "Use json_type, which gives SQLite's names of types."),
            Construct.call("JSONB?_OBJECT_AGG", "Write json_group_object(key, value)."),
            Construct.call("JSONB?_ARRAY_ELEMENTS(_TEXT)?", "Select the column value from json_each(doc)."),
            Construct.call("JSONB_EACH_TEXT|JSON_EACH_TEXT", "Select the columns key and value from json_each(doc)."),
            Construct.call("STDDEV(_SAMP)?", "Write stdev."),
            Construct.call("VAR_SAMP", "Write variance."),
            Construct.call("ROW", "Leave out the word ROW."),
            Construct.call("ASCII|CHR", "Write unicode(text) or char(number)."),
            Construct.call("REGEXP_LIKE", "Write text ~ pattern."),
            Construct.call("LASTVAL", "Write RETURNING, or currval('name')."),
            Construct.call("ENCODE", "Write lower(hex(x)), or encode it in the application."),
            Construct.call(
                    "CURRENT_(SCHEMA|DATABASE|SETTING)", "Settings can't be read. Write the value, such as 'public'."),
            new Construct("\\( \\S+ \\. \\*", "Write the table's name alone, as in json_agg(t)."),
            new Construct(": =", "Name an argument with =>."),
            new Construct(
                    "\\[(\\d*\\]?|.+\\])",
                    "Write an array's first element as tags ->> 0, and quote names with double quotes."),
            Construct.call("DATEADD|TIMESTAMPADD", "Add an interval, as in x + n * INTERVAL '1 day'."),
            Construct.call("DATEDIFF", "Subtract two dates, or write extract(epoch FROM x - y)."),
            Construct.call("INITCAP", "Write upper(left(x, 1)) || lower(substr(x, 2)) for one word."),
            Construct.call("TRANSLATE", "Call replace for each character."),
            Construct.call(
                    "REGEXP_(MATCH|MATCHES|SPLIT_TO_[A-Z]+)", "Write substring(text FROM 'pattern'), or split_part."),
            Construct.call("OVERLAY", "Join the parts with substr and ||."),
            Construct.call("PG_(TRY_)?ADVISORY_[A-Z_]+", "Lock a row of a table with SELECT … FOR UPDATE."),
            Construct.call(
                    "UNNEST|ARRAY_(?!AGG|LENGTH)[A-Z_]+|STRING_TO_ARRAY",
                    "Arrays are JSON: use json_each or json_array_length."),
            Construct.call(
                    "JSONB_(?!AGG|BUILD|ARRAY_LENGTH|SET\\b|EXTRACT_PATH)[A-Z_]+|JSON_(ARRAY_ELEMENTS|OBJECT_)[A-Z_]*",
                    "Use to_json, json_build_object, or SQLite's JSON functions, such as json_each."),
            Construct.call("MD5|CRYPT|DIGEST", "Compute the hash beforehand, or use sha256."),
            new Construct("SIMILAR TO", "Write ~ with a regular expression."),
            new Construct("(<|<=|>|>=) (ANY|SOME|ALL) \\(", "Compare with min or max of the values."),
            new Construct("I?LIKE (ANY|ALL) \\(", "Join a LIKE for each pattern with OR or AND."),
            new Construct("(= ALL|= SOME|(<>|!=) ANY) \\(", "Write = ANY, <> ALL, or EXISTS."),
            new Construct("SELECT (\\S+ ){1,2}INTO", "Write CREATE TABLE … AS SELECT."),
            new Construct("SIMILAR", "Write substring(text FROM 'pattern') with a regular expression."),
            new Construct("VARIADIC", "List the arguments."),
            new Construct("OVERRIDING USER", "Leave the generated column out of the INSERT."),
            new Construct("USING [<>]", "Write ASC or DESC."),
            new Construct("SEARCH (DEPTH|BREADTH)|\\) CYCLE", "Keep the path in a column of the recursive query."),
            new Construct(
                    "(YEAR|DAY|HOUR|MINUTE) TO (MONTH|HOUR|MINUTE|SECOND)", "Name the units in the interval's text."),
            new Construct("U &", "Write the characters themselves."),
            new Construct("(EXECUTE|DEALLOCATE) \\S+", "Use a PreparedStatement."),
            new Construct("AS (TRUE|FALSE)", "Put the alias in double quotes."),
            new Construct(
                    "(FROM|JOIN) \\w+ AS \\w+ \\(|(FROM|JOIN) \\w+ (?!WHERE|ON|USING|JOIN|AS)\\w+ \\(",
                    "Rename the columns in a subquery."),
            new Construct("TRIM \\( \\S+ FROM", "Write trim(BOTH characters FROM text)."),
            new Construct("SHOW \\S+", "Settings can't be read. Leave the statement out."));

    private Untranslated() {}

    /** Returns the error for a statement that the driver's grammar doesn't have. */
    static SQLException unreadable(String sql) throws SQLException {
        Span token = SyntaxTree.endOfGrammar(sql, Dialect.POSTGRESQL);
        String place = token.length() == 0
                ? "at end of input"
                : "at or near \"" + Refusal.shortened(sql.substring(token.start(), token.end())) + '"';
        return explain(Invalid.statement(Invalid.SYNTAX, "syntax error " + place), sql, Optional.empty());
    }

    /** Like {@link #unreadable}, for an expression or a constraint of a table or index. */
    static SQLException unreadableDefinition(String sql) {
        return explain(
                Invalid.statement(Invalid.SYNTAX, "syntax error in " + Refusal.shortened(sql)), sql, Optional.empty());
    }

    /** Returns the error for the call of a function that has no signature. */
    static SQLException missingFunction(String name, String sql) {
        return explain(
                Invalid.statement(Invalid.UNDEFINED_FUNCTION, "no such function: " + name), sql, Optional.of(name));
    }

    /**
     * Returns a {@link Refusal} with the error as its cause, or the error with general advice if no construct is known.
     *
     * @param missing the name of the function that SQLite lacks, if that is the error
     */
    public static SQLException explain(SQLException error, String sql, Optional<String> missing) {
        Tokens tokens = new Tokens(sql);
        for (Construct construct : CONSTRUCTS) {
            Optional<Range> found = construct
                    .findIn(tokens)
                    .filter(range -> missing.isEmpty() || CreateTable.mentions(tokens.source(range), missing.get()));
            if (found.isPresent()) {
                Refusal refusal = Refusal.at(tokens, found.get(), construct.advice, sql);
                refusal.initCause(error);
                return refusal;
            }
        }
        String advice = missing.isEmpty()
                ? "Correct the statement, or write it with the syntax that docs/postgresql.md lists."
                : "Use one of SQLite's functions or of those that docs/postgresql.md lists, or compute the value in the application.";
        return new SQLSyntaxErrorException(
                error.getMessage() + ". " + advice, error.getSQLState(), error.getErrorCode(), error);
    }
}

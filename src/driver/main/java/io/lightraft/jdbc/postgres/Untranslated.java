package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Finds the construct of PostgreSQL or H2 for which SQLite has refused a statement, and says what to write instead. */
public final class Untranslated {

    /** The most tokens that a construct has. */
    private static final int MAX_WORDS = 4;

    /** @param words matches tokens in upper case, with one space between them */
    private record Construct(Pattern words, String advice) {

        Construct(String words, String advice) {
            this(Pattern.compile(words), advice);
        }

        static Construct call(String functions, String advice) {
            return new Construct("(" + functions + ") \\(", advice);
        }

        Optional<Range> findIn(Tokens tokens) {
            for (int first = 0; first < tokens.size(); first++) {
                if (tokens.is(first - 1, "INTO", "REFERENCES", "TABLE", "EXISTS", ".")) {
                    continue; // a table may have the name of a function
                }
                StringJoiner read = new StringJoiner(" ");
                for (int last = first; last < Math.min(first + MAX_WORDS, tokens.size()); last++) {
                    if (words.matcher(read.add(tokens.word(last)).toString()).matches()) {
                        return Optional.of(new Range(first, last));
                    }
                }
            }
            return Optional.empty();
        }
    }

    private static final List<Construct> CONSTRUCTS = List.of(
            new Construct("DISTINCT ON", "Keep the rows for which row_number() OVER (PARTITION BY …) is 1."),
            new Construct("(JOIN|,) LATERAL", "Use a subquery for each column, or json_each."),
            new Construct("AS \\( (INSERT|UPDATE|DELETE)", "Run it as a statement of its own."),
            new Construct("ON CONFLICT ON CONSTRAINT", "List the key's columns: ON CONFLICT (a, b)."),
            new Construct("MERGE INTO", "Write INSERT … ON CONFLICT (key) DO UPDATE."),
            new Construct("LAST_VALUE FROM", "Write currval('name') for the last value of a sequence."),
            new Construct("START TRANSACTION", "Write BEGIN."),
            new Construct("FETCH (FIRST|NEXT)", "Write LIMIT."),
            new Construct("ILIKE", "Write lower(x) LIKE lower(pattern)."),
            new Construct("@ >|< @", "Compare the values that ->> or json_each give."),
            new Construct("UNIQUE USING INDEX|KEY USING INDEX", "Drop the index, and list the key's columns."),
            Construct.call("GREATEST|LEAST", "Write max(a, b) or min(a, b), which give NULL if one value is NULL."),
            Construct.call("LEFT|RIGHT|SPLIT_PART|LPAD|RPAD", "Use substr, instr or regexp_substr."),
            Construct.call("STRPOS", "Write instr(text, part)."),
            Construct.call("DATE_TRUNC", "Write date(x, 'start of month'), or use strftime."),
            Construct.call("DATE_PART|TO_CHAR|FORMATDATETIME", "Use extract or strftime."),
            Construct.call("TO_DATE|TO_TIMESTAMP|PARSEDATETIME", "Cast a text in ISO 8601, as in '2026-03-01'::date."),
            Construct.call("DATEADD|TIMESTAMPADD", "Add an interval, as in x + n * INTERVAL '1 day'."),
            Construct.call("AGE|DATEDIFF", "Write unixepoch(x) - unixepoch(y)."),
            Construct.call("UNNEST|ARRAY_AGG|JSONB_[A-Z_]+", "Use SQLite's JSON functions, such as json_each."),
            Construct.call("MD5|CRYPT|DIGEST", "Compute the hash beforehand, or use sha256."),
            // These come last, because they are translated in a CHECK.
            new Construct("SIMILAR TO|!?~\\*?", "Write REGEXP."),
            new Construct("(=|<>|!=) (ANY|ALL) \\(", "Write IN or NOT IN, with json_each for an array."));

    private Untranslated() {}

    /** Returns a {@link Refusal} with the error as its cause, or the error itself if no construct is known. */
    public static SQLException explain(SQLException error, String sql) {
        Tokens tokens = new Tokens(sql);
        for (Construct construct : CONSTRUCTS) {
            Optional<Range> found = construct.findIn(tokens);
            if (found.isPresent()) {
                Refusal refusal = Refusal.at(tokens, found.get(), construct.advice, sql);
                refusal.initCause(error);
                return refusal;
            }
        }
        return error;
    }
}

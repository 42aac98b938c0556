package io.lightraft.load.source;

import static io.lightraft.load.source.Untranslatable.require;

import com.google.re2j.PatternSyntaxException;
import io.lightraft.load.source.Term.SqlType;
import io.lightraft.sql.function.text.RegexpCompiler;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The functions and patterns of the sources that have an equivalent in SQLite. */
final class SourceFunctions {

    /** The name for a concatenation that is NULL if any part is. */
    static final String CONCATENATION = "||";

    /** What regular expressions don't agree on: most escaped letters, flags, named classes and nested ones. */
    private static final Pattern UNPORTABLE = Pattern.compile("\\\\[^\\p{Punct}dsS]|\\(\\?(?!:)|\\[[^]]*(\\[|&&)");

    private SourceFunctions() {}

    static Term call(String name, List<Term> arguments) {
        Term first = arguments.get(0);
        return switch (name) {
            case "coalesce", "ifnull" -> Term.oneOf("coalesce" + join(arguments, Term::sql, ", "), arguments);
            case CONCATENATION -> Term.oneOf(join(arguments, Term::characters, " || "), arguments);
            case "num_nulls" -> Term.integer(join(arguments, term -> "(" + term.sql() + " IS NULL)", " + "));
            case "num_nonnulls" -> Term.integer(join(arguments, term -> "(" + term.sql() + " IS NOT NULL)", " + "));
            case "if" -> {
                require(arguments.size() == 3 && first.type() == SqlType.INTEGER);
                yield Term.oneOf("iif" + join(arguments, Term::sql, ", "), arguments.subList(1, 3));
            }
            default -> {
                require(arguments.size() <= 2);
                yield arguments.size() == 1 ? call(name, first) : call(name, first, arguments.get(1));
            }
        };
    }

    private static Term call(String name, Term value) {
        return switch (name) {
            case "lower", "lcase" -> value.computedBy("unicode_lower(" + value.sqlAs(SqlType.TEXT) + ")");
            case "upper", "ucase" -> value.computedBy("unicode_upper(" + value.sqlAs(SqlType.TEXT) + ")");
            case "trim", "btrim" -> value.computedBy("trim(" + value.characters() + ")");
            case "ltrim", "rtrim" -> value.computedBy(name + "(" + value.characters() + ")");
            case "length", "char_length", "character_length" -> Term.integer("length(" + value.characters() + ")");
            case "octet_length" -> Term.integer("length(CAST(" + value.characters() + " AS BLOB))");
            case "json_valid" -> Term.integer(isJson(value.sqlAs(SqlType.TEXT)));
            case "abs" -> {
                require(value.isNumber());
                yield value.computedBy("abs(" + value.sql() + ")");
            }
            default -> throw new Untranslatable();
        };
    }

    private static Term call(String name, Term left, Term right) {
        return switch (name) {
            case "mod" ->
                Term.integer("((" + left.sqlAs(SqlType.INTEGER) + ") % (" + right.sqlAs(SqlType.INTEGER) + "))");
            case "nullif" ->
                Term.oneOf("nullif(" + left.exact().sql() + ", " + right.exact().sql() + ")", List.of(left, right));
            case "regexp_like" -> regexp(left, right, left.collation()).inParentheses();
            default -> throw new Untranslatable();
        };
    }

    /** In older releases of SQLite, which may open a backup, json_valid(NULL) is false. */
    static String isJson(String text) {
        return "CASE WHEN " + text + " IS NOT NULL THEN json_valid(" + text + ") END";
    }

    /** Translates LIKE to GLOB, whose meaning doesn't depend on a session's settings. */
    static Term like(Term text, Term pattern, Collation collation) {
        String like = pattern.literal().orElseThrow(Untranslatable::new);
        StringBuilder glob = new StringBuilder();
        for (int i = 0; i < like.length(); i++) {
            char next = like.charAt(i);
            if (next == '%' || next == '_') {
                glob.append(next == '%' ? '*' : '?');
                continue;
            } else if (next == '\\') {
                require(++i < like.length());
                next = like.charAt(i);
            }
            glob.append("*?[".indexOf(next) >= 0 ? "[" + next + "]" : String.valueOf(next));
        }
        boolean foldsCase = collation.ignoresCase() && like.codePoints().anyMatch(Character::isLetter);
        String form = foldsCase ? "unicode_lower(%s) GLOB unicode_lower(%s)" : "%s GLOB %s";
        return Term.integer(form.formatted(text.characters(), Token.literal(glob.toString())));
    }

    static Term regexp(Term text, Term pattern, Collation collation) {
        String written = pattern.literal().orElseThrow(Untranslatable::new);
        require(!UNPORTABLE.matcher(written).find());
        String withFlags = (collation.ignoresCase() ? "(?is)" : "(?s)") + written;
        try {
            RegexpCompiler.compile(withFlags);
        } catch (PatternSyntaxException e) {
            throw new Untranslatable();
        }
        return Term.integer(text.characters() + " REGEXP " + Token.literal(withFlags));
    }

    private static String join(List<Term> terms, Function<Term, String> sql, String separator) {
        return terms.stream().map(sql).collect(Collectors.joining(separator, "(", ")"));
    }
}

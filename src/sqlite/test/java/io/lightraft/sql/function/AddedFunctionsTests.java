package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

class AddedFunctionsTests {

    private static @Nullable String call(Rules rules, String expression, @Nullable Object value) throws SQLException {
        try (SQLiteConnection writer = BuiltInFunctions.connect();
                DeterministicFunctions functions = new DeterministicFunctions(writer, 1000, rules);
                PreparedStatement select = ((Connection) writer).prepareStatement("SELECT " + expression)) {
            functions.use(new Moment(0x019b7a5c1234L, 0), 0);
            select.setObject(1, value);
            try (ResultSet row = select.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    private static @Nullable String call(String expression, @Nullable Object value) throws SQLException {
        return call(Rules.NEWEST, expression, value);
    }

    @Test
    void changeEachLetterOnItsOwnAndLeaveSqlitesFunctionsAlone() throws SQLException {
        assertThat(call("unicode_upper(?)", "Émile, straße, ıi, ς, 𐐨")).isEqualTo("ÉMILE, STRAßE, II, Σ, 𐐀");
        assertThat(call("unicode_lower(?)", "ÉMILE, ЖАННА, İI, ΟΣ")).isEqualTo("émile, жанна, ii, οσ");
        assertThat(call("unicode_lower(?)", 1.5)).isEqualTo("1.5");
        assertThat(call("unicode_lower(?)", null)).isNull();
        assertThat(call("lower(?)", "ÉA")).isEqualTo("Éa");
    }

    /** A fixed hash, so it also holds for the letters that JDK 17 doesn't know, and those that later JDKs will add. */
    @Test
    void haveTheTablesOfUnicode16OnEveryJdk() throws SQLException {
        int[] all = IntStream.range(1, 0x20000)
                .filter(c -> c < 0xD800 || c > 0xDFFF)
                .toArray();
        String text = new String(all, 0, all.length);

        assertThat(call("unicode_lower(?)", text).hashCode()).isEqualTo(304911767);
        assertThat(call("unicode_upper(?)", text).hashCode()).isEqualTo(1134212942);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unicode_lower(?)", "? REGEXP 'a'", "sha256(?)", "uuid4(), ?", "? = 'a' COLLATE UNICODE_NOCASE"})
    void areMissingFromWritesUntilAllNodesHaveThem(String expression) {
        assertThatThrownBy(() -> call(new Rules(4), expression, "A")).hasMessageContaining("no such ");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', nullValues = "null", textBlock = """
            'a1@example.org' REGEXP '^a[0-9]+@'                        => 1
            'b' REGEXP 'a'                                             => 0
            123 REGEXP '^\\d+$'                                        => 1
            NULL REGEXP 'a'                                            => null
            'a' REGEXP NULL                                            => null
            'ÄRGER' REGEXP '(?i)^ärger$'                               => 1
            regexp_substr('order 66, item 7', '\\d+')                  => 66
            regexp_substr('none', '\\d+')                              => null
            regexp_replace('a-b-c', '-', '+')                          => a+b+c
            regexp_replace('Ann Lee', '(\\w+) (\\w+)', '$2, \\1')      => Lee, Ann
            regexp_replace('5', '(x)?\\d', '$$$0$1 \\$ \\\\ $')        => $5 $ \\ $
            regexp_replace('a😀', '', '-')                             => -a-😀-
            regexp_replace('aaa', '^a', 'b')                           => baa
            regexp_replace('a', 'a', NULL)                             => null
            regexp_replace('7', '(\\d)', '${1}0 \\g<0>0 $${1} ${')     => 70 70 ${1} ${
            regexp_replace('ab', '(?P<first>a)(x)?', '${first}${2}-')  => a-b
            '東' REGEXP '^[\\u4e00-\\u9fff]$'                          => 1
            'Ä' REGEXP '(?i)\\u00e4'                                   => 1
            '😀😀' REGEXP '^\\ud83d\\ude00\\U0001F600$'                => 1
            '\\u0041\\u0041' REGEXP '^\\\\u0041\\Q\\u0041\\E$'         => 1
            hex(sha256('abc'))   => BA7816BF8F01CFEA414140DE5DAE2223B00361A396177A9CB410FF61F20015AD
            hex(sha256(x''))     => E3B0C44298FC1C149AFBF4C8996FB92427AE41E4649B934CA495991B7852B855
            sha256(NULL)                                               => null
            'ΟΔΟΣ Éa' = 'οδος éA' COLLATE UNICODE_NOCASE               => 1
            'é' = 'e' COLLATE UNICODE_NOCASE                           => 0
            """)
    void returnTheExpectedValue(String expression, String expected) throws SQLException {
        assertThat(call(expression + ", ?", null)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            'a' REGEXP '('                           => invalid regular expression '('
            'a' REGEXP '(a)\\1'                      => backreferences are not supported
            'a' REGEXP '(?<=a)'                      => lookaround is not supported
            'a' REGEXP 'a(?!b)'                      => lookaround is not supported
            'a' REGEXP '((a{1000}){1000}){1000}'     => too large
            regexp_replace('a', 'a', '$1')           => no group 1
            'a' REGEXP '\\u12'                       => invalid escape
            """)
    void explainWhatIsWrongWithAPattern(String expression, String message) {
        assertThatThrownBy(() -> call(expression + ", ?", null)).hasMessageContaining(message);
    }

    @Test
    void aPlaceholderThatNamesNoGroupIsPlainTextExceptUnderVersion6() throws SQLException {
        String replace = "regexp_replace(?, '(a)', '${name} ${12} \\g<x>')";

        assertThat(call(replace, "a")).isEqualTo("${name} ${12} \\g<x>").isEqualTo(call(new Rules(5), replace, "a"));
        assertThatThrownBy(() -> call(new Rules(6), replace, "a")).hasMessageContaining("no group name");
    }

    @Test
    void keepTheOlderSyntaxUntilAllNodesHaveTheNewer() throws SQLException {
        assertThat(call(new Rules(5), "regexp_replace(?, '(a)', '${1}')", "a")).isEqualTo("${1}");
        assertThatThrownBy(() -> call(new Rules(5), "? REGEXP '\\u0041'", "A")).hasMessageContaining("invalid escape");
    }

    @Test
    void sortAccentedLettersWithTheirBaseLetter() throws SQLException {
        String sorted = "Apfel Ärger arm e é Łódź lumen Øl Zebra Άλφα βήτα ёж Жук";
        List<String> words = new ArrayList<>(List.of(sorted.split(" ")));
        Collections.reverse(words);

        assertThat(call(
                        "group_concat(value, ' ' ORDER BY value COLLATE UNICODE_NOCASE) FROM json_each(?)",
                        "[\"" + String.join("\", \"", words) + "\"]"))
                .isEqualTo(sorted);
    }

    /** Indexes hold this order. */
    @Test
    void haveTheSameCollationOnEveryJdk() throws SQLException {
        String all = "(WITH RECURSIVE n(c) AS (SELECT 1 UNION ALL SELECT c + 1 FROM n WHERE c < ?) SELECT c FROM n)";

        assertThat(call("group_concat(c ORDER BY char(c) COLLATE UNICODE_NOCASE, c) FROM " + all, 0x2200)
                        .hashCode())
                .isEqualTo(-1066734857);
    }

    @Test
    void makeUuidsFromTheEntryAlone() throws SQLException {
        String many = " FROM (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ?) SELECT i FROM n)";
        List<String> random = List.of(call("group_concat(uuid4())" + many, 500).split(","));
        List<String> ordered = List.of(call("group_concat(uuid7())" + many, 500).split(","));

        assertThat(random)
                .doesNotHaveDuplicates()
                .allMatch(id -> UUID.fromString(id).version() == 4
                        && UUID.fromString(id).variant() == 2);
        assertThat(ordered)
                .doesNotHaveDuplicates()
                .isSorted()
                .allMatch(id -> id.matches("019b7a5c-1234-7...-[89ab].{16}"));
        assertThat(call("group_concat(uuid4())" + many, 500)).isEqualTo(String.join(",", random));
        assertThat(call("group_concat(uuid7())" + many, 500)).isEqualTo(String.join(",", ordered));
    }
}

package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.Rules;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteConnection;

class CaseFunctionsTests {

    private static @Nullable String call(Rules rules, String expression, @Nullable Object value) throws SQLException {
        try (SQLiteConnection writer = BuiltInFunctions.connect();
                DeterministicFunctions functions = new DeterministicFunctions(writer, 1000, rules);
                PreparedStatement select = ((Connection) writer).prepareStatement("SELECT " + expression)) {
            functions.use(0, 0, 0);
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

    @Test
    void areMissingFromWritesUntilAllNodesHaveThem() {
        assertThatThrownBy(() -> call(new Rules(4), "unicode_lower(?)", "A")).hasMessageContaining("no such function");
    }
}

package io.lightraft.sql.function.text;

import java.sql.SQLException;
import java.text.Normalizer;
import java.util.function.IntUnaryOperator;
import org.sqlite.Collation;
import org.sqlite.SQLiteConnection;

/**
 * The collation {@code UNICODE_NOCASE}. Texts are equal if they differ only in case. Latin and Greek letters with
 * accents sort with their base letter, and the accents break ties. Indexes hold this order, so never change it.
 */
public final class UnicodeCollation extends Collation {

    public static final String NAME = "UNICODE_NOCASE";

    /** Letters that Unicode doesn't decompose, or that are outside {@link #DECOMPOSED}, each before its base letter. */
    private static final String OTHER_LETTERS = "ßsæaðdøođdħhıiİiłlœoŧtёе";

    /** Ranges without unassigned code points in JDK 17. Unicode never changes how an assigned one decomposes. */
    private static final int[][] DECOMPOSED = {{0xC0, 0x24F}, {0x3AC, 0x3CE}, {0x390, 0x390}, {0x1E00, 0x1EFF}};

    /** Built at the first comparison, so that a node's start doesn't pay for it. */
    private static final class BaseLetters {
        static final char[] TABLE = baseLetters();
    }

    private UnicodeCollation() {}

    public static void define(SQLiteConnection connection) throws SQLException {
        create(connection, NAME, new UnicodeCollation());
    }

    private static char[] baseLetters() {
        char[] table = new char[0x1F00];
        for (int[] range : DECOMPOSED) {
            for (int c = range[0]; c <= range[1]; c++) {
                table[c] = Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD)
                        .charAt(0);
            }
        }
        for (int i = 0; i < OTHER_LETTERS.length(); i += 2) {
            table[OTHER_LETTERS.charAt(i)] = OTHER_LETTERS.charAt(i + 1);
        }
        return table;
    }

    private static int baseLetter(int c) {
        int folded = UnicodeCase.fold(c);
        char[] table = BaseLetters.TABLE;
        return folded < table.length && table[folded] != 0 ? table[folded] : folded;
    }

    @Override
    protected int xCompare(String a, String b) {
        int order = compare(a, b, UnicodeCollation::baseLetter);
        return order != 0 ? order : compare(a, b, UnicodeCase::fold);
    }

    private static int compare(String a, String b, IntUnaryOperator weight) {
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            int x = a.codePointAt(i);
            int y = b.codePointAt(j);
            int order = x == y ? 0 : weight.applyAsInt(x) - weight.applyAsInt(y);
            if (order != 0) {
                return order;
            }
            i += Character.charCount(x);
            j += Character.charCount(y);
        }
        return (a.length() - i) - (b.length() - j);
    }
}

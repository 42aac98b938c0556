package io.lightraft.load.imports;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The USING clause of a virtual table.
 *
 * @param name the module's name, in lower case
 * @param options the arguments of the form {@code key=value}: each key in lower case, with the first token of its value
 *     without quotes
 */
record VirtualTableModule(String name, Map<String, String> options) {

    private static final Set<String> FULL_TEXT = Set.of("fts3", "fts4", "fts5");

    /** These only show what is stored or computed elsewhere. */
    private static final Set<String> WITHOUT_OWN_ROWS = Set.of("fts5vocab", "fts4aux", "fts3tokenize", "dbstat");

    /** Returns nothing unless the object is a virtual table. */
    static Optional<VirtualTableModule> of(SchemaObject table) {
        if (!table.isVirtualTable()) {
            return Optional.empty();
        }
        List<Token> tokens = SqlLexer.tokens(table.sql());
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i - 1).isWord("USING")) { // a reserved word, so never a name
                String name = AsciiCase.lower(tokens.get(i).text());
                return Optional.of(new VirtualTableModule(name, readOptions(tokens.subList(i + 1, tokens.size()))));
            }
        }
        return Optional.empty();
    }

    private static Map<String, String> readOptions(List<Token> arguments) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i + 2 < arguments.size(); i++) {
            Token before = arguments.get(i - 1);
            boolean beginsArgument = before.isOther('(') || before.isOther(',');
            if (beginsArgument && arguments.get(i + 1).isOther('=')) {
                Token value = arguments.get(i + 2);
                boolean isMissing = value.isOther(',') || value.isOther(')');
                options.put(AsciiCase.lower(arguments.get(i).text()), isMissing ? "" : value.text());
            }
        }
        return options;
    }

    boolean hasOwnRows() {
        return !WITHOUT_OWN_ROWS.contains(name);
    }

    boolean isFullText() {
        return FULL_TEXT.contains(name);
    }

    boolean isFts5() {
        return name.equals("fts5");
    }

    /** Whether it is a full-text table that keeps only the index of its rows. */
    boolean isContentless() {
        return switch (name) {
            case "fts4" -> "".equals(options.get("content"));
            // FTS5 accepts any prefix of an option's name.
            case "fts5" ->
                options.entrySet().stream()
                        .anyMatch(option -> "content".startsWith(option.getKey())
                                && option.getValue().isEmpty());
            default -> false;
        };
    }

    /** Whether it is a full-text table with a hidden column for the language. */
    boolean hasLanguageColumn() {
        return name.equals("fts4") && options.containsKey("languageid");
    }
}

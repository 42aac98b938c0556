package io.lightraft.sql.rows;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An FTS5 table. If it has content, that is read in a shadow table and written through the module. Otherwise its changes
 * are the commands that triggers give it.
 *
 * @param source the shadow table with its content, or else with its index
 * @param columns the rowid and its columns, quoted. Without content, the column for commands follows
 */
public record FullTextTable(boolean hasContent, SchemaObject source, List<String> columns) {

    /** With these options, a write depends on more than the values that can be logged. */
    private static final Set<String> UNSUPPORTED = Set.of("locale", "contentless_delete", "contentless_unindexed");

    static Optional<FullTextTable> of(SchemaObject table, SchemaCatalog catalog, SchemaReader reader)
            throws SQLException {
        if (!table.module().equals(Optional.of("fts5"))) {
            return Optional.empty();
        }
        Tokens tokens = new Tokens(table.sql());
        Set<String> options = IntStream.range(0, tokens.size())
                .filter(at -> tokens.get(at + 1).isOther('='))
                .mapToObj(tokens::name)
                .collect(Collectors.toSet());
        // FTS5 accepts any start of an option's name.
        boolean hasContent = options.stream().noneMatch("content"::startsWith);
        SchemaObject source = catalog.find(table.name() + (hasContent ? "_content" : "_data"));
        if (source == null
                || options.stream()
                        .filter(option -> !"content".startsWith(option))
                        .anyMatch(option -> UNSUPPORTED.stream().anyMatch(name -> name.startsWith(option)))) {
            return Optional.empty();
        }
        List<String> columns = new ArrayList<>(List.of("rowid"));
        reader.columns(table.name()).stream()
                .filter(column -> column.kind() == TableColumn.Kind.ORDINARY)
                .forEach(column -> columns.add(Token.quoted(column.name())));
        if (!hasContent) {
            columns.add(Token.quoted(table.name()));
        }
        return Optional.of(new FullTextTable(hasContent, source, List.copyOf(columns)));
    }
}

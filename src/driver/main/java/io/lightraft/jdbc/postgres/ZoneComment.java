package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.text.TableColumn;
import java.sql.SQLException;
import java.time.ZoneId;

/**
 * The comment that tells a node the session's time zone, and makes it use the start of the transaction as the current time.
 * See docs/driver-protocol.md.
 */
final class ZoneComment {

    static final String START = "/*zone ";

    private ZoneComment() {}

    /** Returns "" for a query that needs neither. Any write may run a default or a trigger. */
    static String of(Binding statement, TableColumn.Catalog catalog, ZoneId session) throws SQLException {
        for (Table table : statement.names().tables()) {
            if (catalog.view(table.name().text()).isPresent()) {
                return complete(session);
            }
        }
        boolean needsTime = !(statement.tree().root() instanceof Query)
                || statement.tree().nodes().stream().anyMatch(ZoneComment::isClock);
        return needsTime ? ZoneHistory.of(session).recent().comment() : "";
    }

    /** A view may convert times of any year. */
    static String complete(ZoneId session) {
        return ZoneHistory.of(session).comment();
    }

    private static boolean isClock(Syntax node) {
        return (node instanceof Call call && Signatures.isClock(call))
                || (node instanceof Literal text && text.value().equalsIgnoreCase("now"));
    }
}

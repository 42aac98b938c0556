package io.lightraft.sql.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.text.SqlText;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementSizesTests {

    @ParameterizedTest
    @ValueSource(strings = {" AS ", " AS", "\tas\n", "/**/AS/**/"})
    void generatedColumnsCountWhateverSurroundsTheirKeyword(String keyword) throws SQLException {
        StringJoiner create = new StringJoiner(", ", "CREATE TABLE t(c0, ", ")");
        for (int i = 1; i <= 10; i++) {
            create.add("c%d%s(c%d + c%<d)".formatted(i, keyword, i - 1));
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            SqliteConnections.execute(connection, create.toString());
            StatementSizes sizes = new StatementSizes(SchemaCatalog.read(connection));
            assertThat(sizes.of(SqlText.parse("SELECT c10 FROM t"))).isGreaterThanOrEqualTo(1 << 10);
        }
    }
}

package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.ColumnDefault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A column with a computed default can be added to a table that has rows. */
@Tag("thorough")
class AddedColumnsTests {

    @Entity(name = "Note")
    static class Note {
        @Id
        long id;

        @ColumnDefault("current_timestamp")
        @jakarta.persistence.Column(nullable = false)
        Instant created;

        @ColumnDefault("gen_random_uuid()")
        UUID token;
    }

    private final OneNode node = OneNode.shared();
    private final Units units = new Units(node.url + "?types=sqlite");

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void updateFillsTheNewColumnsAndKeepsEverythingElse() throws SQLException {
        units.sql("""
                CREATE TABLE Note(id INTEGER PRIMARY KEY AUTOINCREMENT, fee NUMERIC(9, 2), twice AS (2 * id));
                CREATE INDEX by_fee ON Note(fee);
                CREATE TABLE tag(note REFERENCES Note ON DELETE CASCADE);
                CREATE TRIGGER tagged AFTER INSERT ON Note BEGIN INSERT INTO tag VALUES (new.id); END;
                CREATE VIEW fees AS SELECT fee FROM Note;
                INSERT INTO Note(fee) VALUES (0.125), (2), (3);
                DELETE FROM Note WHERE id = 3""");

        new Units(node.url + "?types=declared").open("update", Note.class).close();
        units.sql("INSERT INTO Note(fee) VALUES (4)");

        assertThat(units.sql("SELECT DISTINCT token FROM Note WHERE created > date('now', '-1 day')"))
                .hasSize(3);
        assertThat(units.sql("SELECT fee FROM fees")).containsExactly("0.125", "2", "4");
        assertThat(units.sql("SELECT note FROM tag")).containsExactly("1", "2", "4");
        assertThat(units.sql("SELECT name FROM pragma_index_list('Note')")).containsExactly("by_fee");
    }

    @ParameterizedTest
    @CsvSource({"true, on", "true, off", "false, on"})
    void aFailedRebuildChangesNothing(boolean autoCommit, String foreignKeys) throws SQLException {
        units.sql("CREATE TABLE t(n); INSERT INTO t(rowid, n) VALUES (7, 1)");
        try (Connection connection = node.connect("?foreign_keys=" + foreignKeys);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(autoCommit);

            assertThatThrownBy(() -> statement.execute("ALTER TABLE t ADD at DEFAULT CURRENT_DATE CHECK (at < '2000')"))
                    .hasMessageContaining("CHECK");
            statement.execute("ALTER TABLE t ADD at DEFAULT CURRENT_DATE");
            connection.setAutoCommit(true);

            ResultSet enforced = statement.executeQuery("PRAGMA foreign_keys");
            enforced.next();
            assertThat(enforced.getBoolean(1)).isEqualTo(foreignKeys.equals("on"));
        }
        assertThat(units.sql("SELECT rowid FROM t WHERE at > '2000'")).containsExactly("7");
    }
}

package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.ColumnDefault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What would lose data, or leave the application without a table, fails its start. */
@Tag("thorough")
class StartupTests {

    @Entity(name = "Live")
    @Table(schema = "shop", name = "orders")
    static class Live {
        @Id
        long id;
    }

    @Entity(name = "Archived")
    @Table(schema = "archive", name = "ORDERS")
    static class Archived {
        @Id
        long id;
    }

    @Entity(name = "Plain")
    @Table(name = "orders")
    static class Plain {
        @Id
        long id;
    }

    @Entity(name = "Report")
    @Table(schema = "archive")
    static class Report {
        @Id
        long id;
    }

    @Entity(name = "Invoice")
    @Table(
            schema = "shop",
            uniqueConstraints =
                    @UniqueConstraint(
                            name = "one_number",
                            columnNames = {"year", "number"}))
    static class Invoice {
        @Id
        long id;

        int year;
        int number;
    }

    @Entity(name = "Receipt")
    @Table(
            schema = "archive",
            uniqueConstraints =
                    @UniqueConstraint(
                            name = "one_number",
                            columnNames = {"year", "number"}))
    static class Receipt {
        @Id
        long id;

        int year;
        int number;
    }

    @Entity(name = "Stamped")
    static class Stamped {
        @Id
        long id;

        @ColumnDefault("now()")
        Instant created;

        @ColumnDefault("CURRENT_TIMESTAMP(6)")
        Instant changed;

        @Column(columnDefinition = "timestamp default localtimestamp")
        Instant seen;

        @ColumnDefault("now()")
        LocalDate opened;

        @ColumnDefault("gen_random_uuid()")
        UUID token;

        @ColumnDefault("upper('now()')")
        String label;
    }

    @Entity(name = "Expiring")
    static class Expiring {
        @Id
        long id;

        @ColumnDefault("now() + interval '1' day")
        Instant expires;
    }

    private static final String DEFAULT_SCHEMA = "hibernate.default_schema";

    private final OneNode node = OneNode.shared();
    private final Units units = new Units(node.url);

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void tablesOfOneNameInTwoSchemasAreRefusedBeforeEitherIsDropped() throws SQLException {
        units.sql("CREATE TABLE orders(id INT); INSERT INTO orders VALUES (1)");

        for (Class<?> other : List.of(Archived.class, Plain.class)) {
            assertThatThrownBy(() -> units.open("create", Live.class, other))
                    .hasMessageContainingAll("shop.", "would be the same table");
        }
        assertThat(units.sql("SELECT id FROM orders")).containsExactly("1");
    }

    @Test
    void schemasWhoseTablesHaveDifferentNamesWork() {
        try (SessionFactory db = units.open("create", Map.of(DEFAULT_SCHEMA, "shop"), Live.class, Report.class)) {
            db.inTransaction(session -> session.persist(new Live()));

            assertThat(hql(db, "select id from Live")).containsExactly(0L);
            assertThat(hql(db, "select id from Report")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"create", "update"})
    void uniqueKeysOfOneNameInTwoSchemasBothHold(String action) {
        units.open(action, Invoice.class, Receipt.class).close();

        for (String table : List.of("Invoice", "Receipt")) {
            assertThatThrownBy(
                            () -> units.sql("INSERT INTO " + table + "(id, year, number) VALUES (1, 1, 1), (2, 1, 1)"))
                    .hasMessageContaining("UNIQUE");
        }
    }

    @Test
    void twoUnitsCannotHaveOneTableInDifferentSchemas() {
        SessionFactory first = units.open("update", Map.of(DEFAULT_SCHEMA, "north"), Plain.class);
        try (first) {
            units.open("update", Map.of(DEFAULT_SCHEMA, "north"), Plain.class).close();

            assertThatThrownBy(() -> units.open("update", Map.of(DEFAULT_SCHEMA, "south"), Plain.class))
                    .hasMessageContaining("north.orders and south.orders");
        }
    }

    @Test
    void connectionsMaySelectTwoSchemasButNotShareATable(@TempDir Path directory) throws Exception {
        try (OneNode own = new OneNode(directory); // a cluster keeps the schemas of its tables
                Connection one = own.connect();
                Connection other = own.connect()) {
            one.setSchema("north");
            other.setSchema("south");
            one.createStatement().execute("CREATE TABLE a(n); SELECT * FROM sqlite_schema");
            other.createStatement().execute("CREATE TABLE b(n); SELECT * FROM sqlite_schema");

            for (String sql : List.of(
                    "SELECT * FROM b, a",
                    "DELETE FROM a",
                    "INSERT INTO a VALUES (1)",
                    "UPDATE a SET n = 1",
                    "DROP TABLE IF EXISTS a")) {
                assertThatThrownBy(() -> other.prepareStatement(sql).execute())
                        .hasMessageContaining("north.a and south.a");
            }

            other.setSchema("NORTH");
            other.setCatalog("shop");
            other.createStatement().execute("DELETE FROM a");
            one.setSchema(null);
            one.setCatalog("archive");
            one.createStatement().execute("DELETE FROM b");
            assertThatThrownBy(() -> one.createStatement().execute("DELETE FROM a"))
                    .hasMessageContaining("shop.a and archive.a");
        }
    }

    @Test
    void aMigratedTableMayBeMappedWithAndWithoutItsSchema() throws SQLException {
        units.sql("CREATE TABLE orders(id INT); INSERT INTO orders VALUES (1)");

        try (SessionFactory db = units.open("none", Live.class, Plain.class)) {
            assertThat(hql(db, "select l.id from Live l join Plain p on p.id = l.id"))
                    .containsExactly(1L);
        }
        assertThatThrownBy(() -> units.open("none", Live.class, Archived.class))
                .hasMessageContaining("would be the same table");
    }

    @Test
    void aFailedDdlAutoCanBeTolerated() {
        try (SessionFactory db =
                units.open("update", Map.of("hibernate.hbm2ddl.halt_on_error", "false"), Expiring.class, Plain.class)) {
            assertThat(hql(db, "from Plain")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"create, ''", "update, ''", "create, ?dates=millis"})
    void theComputedDefaultsOfOtherDatabasesWork(String action, String properties) throws SQLException {
        units.sql("CREATE TABLE Stamped(id INT PRIMARY KEY)");
        try (SessionFactory db = new Units(node.url + properties).open(action, Stamped.class)) {
            units.sql("INSERT INTO Stamped(id) VALUES (1)");
            Stamped row = db.fromTransaction(session -> session.find(Stamped.class, 1L));

            assertThat(List.of(row.created, row.changed, row.seen))
                    .allSatisfy(time -> assertThat(time)
                            .isBetween(
                                    Instant.now().minusSeconds(600),
                                    Instant.now().plusSeconds(600)));
            assertThat(units.sql("SELECT id FROM Stamped WHERE opened = ?", row.opened))
                    .containsExactly("1");
            assertThat(row.token.version()).isEqualTo(4);
            assertThat(row.label).isEqualTo("NOW()");
        }
    }

    @Test
    void aTableOrColumnThatCouldNotBeCreatedFailsTheStart() throws SQLException {
        assertThatThrownBy(() -> units.open("create", Expiring.class)).hasMessageContaining("table Expiring");

        units.sql("CREATE TABLE Expiring(id INT PRIMARY KEY)");
        assertThatThrownBy(() -> units.open("update", Expiring.class)).hasMessageContaining("column Expiring.expires");
    }
}

package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hibernate, JDBC and SQL agree on a UUID, in new databases and in those that hold 16 bytes. */
@Tag("thorough")
class UuidTests {

    @Entity(name = "Account")
    static class Account {
        @Id
        UUID id = FIRST;
    }

    @Entity(name = "Login")
    static class Login {
        @Id
        long id;

        @ManyToOne
        Account account;
    }

    @Entity(name = "Device")
    static class Device {
        @Id
        @Column(columnDefinition = "binary(16)")
        UUID id = FIRST;

        @JdbcTypeCode(SqlTypes.CHAR)
        UUID serial = SECOND;
    }

    private static final UUID FIRST = UUID.fromString("00112233-4455-4677-8899-aabbccddeeff");
    private static final UUID SECOND = UUID.fromString("12345678-1234-4234-8234-123456789012");
    private static final String SETTING = "hibernate.type.preferred_uuid_jdbc_type";
    private static final String FIRST_AS_BYTES = "unhex('" + FIRST + "', '-')";

    private final OneNode node = OneNode.shared();
    private final Units units = new Units(node.url);

    @AfterEach
    void stop() {
        node.close();
    }

    private void assertAllAgree(SessionFactory db, String form) throws SQLException {
        units.sql("INSERT INTO Account VALUES (?)", SECOND);
        units.sql("INSERT INTO Login(account_id, id) VALUES (?, 1)", FIRST);

        assertThat(units.sql("SELECT typeof(id) FROM Account UNION SELECT typeof(account_id) FROM Login"))
                .containsExactly(form);
        assertThat(units.sql("SELECT count(*) FROM Account WHERE id IN (?, ?)", FIRST, SECOND))
                .containsExactly("2");
        assertThat(units.sql("SELECT l.id FROM Login l JOIN Account a ON a.id = l.account_id WHERE a.id = ?", FIRST))
                .containsExactly("1");
        assertThat(hql(db, "select id from Account order by id")).containsExactly(FIRST, SECOND);
        assertThat(hql(db, "select cast(id as String) from Account order by 1"))
                .containsExactly(FIRST.toString(), SECOND.toString());
        assertThat(hql(db, "select id from Account where id = cast(upper('" + FIRST + "') as java.util.UUID)"))
                .containsExactly(FIRST);
        db.inTransaction(session -> {
            assertThat(session.find(Account.class, SECOND)).isNotNull();
            assertThat(session.createNativeQuery("select id from Account where id = :id", UUID.class)
                            .setParameter("id", SECOND)
                            .list())
                    .containsExactly(SECOND);
            CriteriaBuilder criteria = session.getCriteriaBuilder();
            CriteriaQuery<Account> query = criteria.createQuery(Account.class);
            query.where(criteria.equal(query.from(Account.class).get("id"), criteria.literal(FIRST)));
            assertThat(session.createQuery(query).list()).hasSize(1);
        });
        db.getSchemaManager().validateMappedObjects();
    }

    @Test
    void aNewDatabaseHoldsTextEvenIfTheTablesThatItReplacesHeldBytes() throws SQLException {
        units.sql("CREATE TABLE Account(id BLOB PRIMARY KEY); INSERT INTO Account VALUES (" + FIRST_AS_BYTES + ")");
        try (SessionFactory db = units.open("create", Account.class, Login.class)) {
            units.sql("INSERT INTO Account VALUES ('" + FIRST + "')");

            assertAllAgree(db, "text");
        }
    }

    @ParameterizedTest
    @CsvSource({"uuid, text", "text, text", "char(36), text", "varchar(36), text", "blob, blob", "binary(16), blob"})
    void anEmptyColumnGoesByItsTypeAndNewTablesFollow(String type, String form) throws SQLException {
        units.sql("CREATE TABLE Account(id " + type + " PRIMARY KEY)");
        try (SessionFactory db = units.open("update", Account.class, Login.class)) {
            db.inTransaction(session -> session.persist(new Account()));

            assertAllAgree(db, form);
            assertThat(units.sql("SELECT lower(type) FROM pragma_table_info('Login') WHERE name = 'account_id'"))
                    .containsExactly(form.equals("blob") ? "blob" : "uuid");
        }
    }

    @ParameterizedTest
    @CsvSource({"uuid, blob", "text, blob", "blob, blob", "blob, text"})
    void storedValuesKeepTheirFormWhateverTheType(String type, String form) throws SQLException {
        units.sql("""
                CREATE TABLE Account(id %1$s PRIMARY KEY);
                CREATE TABLE Login(id INT PRIMARY KEY, account_id %1$s REFERENCES Account);
                INSERT INTO Account VALUES (%2$s)""".formatted(type, form.equals("blob") ? FIRST_AS_BYTES : "'" + FIRST + "'"));
        try (SessionFactory db = units.open("validate", Account.class, Login.class)) {
            assertAllAgree(db, form);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY", ""})
    void bothFormsFailTheStartUntilTheSettingDecides(String index) throws SQLException {
        units.sql("CREATE TABLE Account(id BLOB " + index + ")");
        units.sql("INSERT INTO Account VALUES (" + FIRST_AS_BYTES + "), ('" + SECOND + "')");

        assertThatThrownBy(() -> units.open("none", Account.class)).hasMessageContainingAll("Account.id", SETTING);
        try (SessionFactory db = units.open("none", Map.of(SETTING, "BINARY"), Account.class)) {
            db.inTransaction(
                    session -> assertThat(session.find(Account.class, FIRST)).isNotNull());
        }
    }

    @Test
    void nativeQueriesReadTheTypesThatSqliteDoesNotKnow() throws SQLException {
        units.sql("CREATE TABLE t(id uuid, bytes uuid, document jsonb, address inet, price money)");
        units.sql("INSERT INTO t VALUES (?, " + FIRST_AS_BYTES + ", '{}', '::1', 2.5)", SECOND);
        try (SessionFactory db = units.open("create", Account.class)) {
            db.inTransaction(session -> {
                session.persist(new Account());
                session.flush();

                assertThat(session.createNativeQuery("select a.id as account, t.* from Account a, t", Object[].class)
                                .getSingleResult())
                        .containsExactly(FIRST, SECOND, FIRST, "{}", "::1", new BigDecimal("2.5"));
            });
        }
    }

    @Test
    void anAttributeThatNamesItsTypeKeepsIt() throws SQLException {
        try (SessionFactory db = units.open("update", Device.class)) {
            db.inTransaction(session -> session.persist(new Device()));
        }
        units.open("validate", Device.class).close();

        assertThat(units.sql(
                        "SELECT typeof(id) || typeof(serial) FROM Device WHERE id = ? AND serial = ?", FIRST, SECOND))
                .containsExactly("blobtext");
    }
}

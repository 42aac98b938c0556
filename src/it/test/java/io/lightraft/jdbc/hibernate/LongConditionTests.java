package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Conditions with more terms than SQLite allows levels in an expression. */
class LongConditionTests {

    @Entity(name = "Seat")
    static class Seat {
        @Id
        int id;

        int line;
    }

    private static final int TERMS = 1_100;

    private final OneNode node = OneNode.shared();
    private final Units units = new Units(node.url);

    @AfterEach
    void stop() {
        node.close();
    }

    private static String chain(String operator, String term) {
        return IntStream.range(0, TERMS).mapToObj(term::formatted).collect(Collectors.joining(operator));
    }

    @Test
    void chainsOfOrAndOfAndKeepTheirMeaning() throws SQLException {
        try (SessionFactory db = units.open("create", Seat.class)) {
            units.sql("INSERT INTO Seat(id, line) VALUES (0, 0), (1099, 1), (1100, 1)");

            assertThat(hql(db, "select id from Seat where line = 1 and (" + chain(" or ", "id = %d") + ")"))
                    .containsExactly(1099);
            assertThat(hql(db, "select id from Seat where " + chain(" and ", "id <> %d")))
                    .containsExactly(1100);
            assertThat(hql(db, "select id from Seat where (id, line) in (" + chain(", ", "(%d, 1)") + ")"))
                    .containsExactly(1099);
            db.inTransaction(session -> assertThat(
                            session.createMutationQuery("delete from Seat where " + chain(" or ", "id = %d"))
                                    .executeUpdate())
                    .isEqualTo(2));
        }
    }
}

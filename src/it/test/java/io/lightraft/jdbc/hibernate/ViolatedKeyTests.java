package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.util.Map;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("thorough")
class ViolatedKeyTests {

    @Entity
    @Table(name = "member", uniqueConstraints = @UniqueConstraint(name = "one_email", columnNames = "email"))
    static class Member {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String email = "ann@example.com";
    }

    @ParameterizedTest
    @CsvSource({"'', member.email", "?compatibility=postgresql-15, one_email"})
    void aKeyIsNamedAsTheModesOwnDatabaseDoes(String options, String name) {
        try (OneNode node = OneNode.shared();
                SessionFactory db = new Units(node.url + options).open("create", Map.of(), Member.class)) {
            db.inTransaction(session -> session.persist(new Member()));

            assertThatThrownBy(() -> db.inTransaction(session -> session.persist(new Member())))
                    .isInstanceOfSatisfying(
                            ConstraintViolationException.class,
                            e -> assertThat(e.getConstraintName()).isEqualTo(name));
        }
    }
}

package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.SequenceGenerator;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hibernate's sequences with {@code compatibility=postgresql-15}. */
@Tag("thorough")
class SequenceTests {

    private static final int MORE_THAN_A_BLOCK = 7;

    @Entity(name = "note")
    static class Note {
        @Id
        @GeneratedValue(generator = "ids")
        @SequenceGenerator(name = "ids", sequenceName = "note_ids", allocationSize = 5)
        @Nullable
        Long id;

        String text = "";
    }

    @Entity(name = "tag")
    static class Label {
        @Id
        @GeneratedValue(generator = "tags")
        @SequenceGenerator(name = "tags", sequenceName = "\"tag ids\"", allocationSize = 1)
        @Nullable
        Integer id;

        String text = "";
    }

    record LineKey(Long id, int part) {}

    @Entity(name = "line")
    @IdClass(LineKey.class)
    static class Line {
        @Id
        @GeneratedValue
        @Nullable
        Long id;

        @Id
        int part;
    }

    private final OneNode node = OneNode.shared();
    private final String url = node.url + "?compatibility=postgresql-15";
    private final Units units = new Units(url);

    @AfterEach
    void close() {
        node.close();
    }

    private static List<Long> persistNotes(Session session) {
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < MORE_THAN_A_BLOCK; i++) {
            Note note = new Note();
            session.persist(note);
            ids.add(note.id);
        }
        return ids;
    }

    @Test
    void aPoolOfOneIsEnough() {
        try (SessionFactory db = units.open("create", Map.of("hibernate.connection.pool_size", "1"), Note.class)) {
            assertThat(db.fromTransaction(SequenceTests::persistNotes)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        }
    }

    @Test
    void everySchemaActionFindsTheSequences() throws SQLException {
        for (String action : List.of("update", "update", "validate", "create", "validate", "create-drop")) {
            Map<String, String> strict = Map.of("hibernate.hbm2ddl.halt_on_error", "true");
            try (SessionFactory db = units.open(action, strict, Note.class, Label.class)) {
                db.inTransaction(SequenceTests::persistNotes);
                db.inTransaction(session -> session.persist(new Label()));
            }
        }

        assertThat(units.sql("SELECT sequence_name FROM information_schema.sequences"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "validate", "update"})
    void aSequenceTableServesInstancesWithAndWithoutRealSequences(String action) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (SessionFactory emulating = new Units(node.url).open("create", Note.class)) {
            ids.addAll(emulating.fromTransaction(SequenceTests::persistNotes));
            try (SessionFactory real =
                    units.open(action, Map.of("hibernate.connection.autocommit", "false"), Note.class)) {
                for (SessionFactory db : List.of(real, emulating, real, emulating)) {
                    ids.addAll(db.fromTransaction(SequenceTests::persistNotes));
                }
            }
        }

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(units.sql("SELECT increment_by FROM note_ids")).containsExactly("5");
    }

    @Test
    void anIncrementThatDiffersFromTheMappingStopsTheStart() throws SQLException {
        units.sql("CREATE SEQUENCE note_ids");

        assertThatThrownBy(() -> units.open("none", Note.class)).hasStackTraceContaining("increment size");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE note SET text = ''",
                "TRUNCATE note",
                "CREATE TEMP TABLE scratch(n int)",
                "ALTER SEQUENCE note_ids RESTART WITH 1"
            })
    void aRollbackFreesNoIdThatAnInstanceStillHolds(String first) {
        try (SessionFactory one = units.open("create", Note.class);
                SessionFactory other = units.open("none", Note.class)) {
            one.inTransaction(session -> {
                session.createNativeMutationQuery(first).executeUpdate();
                assertThat(persistNotes(session)).doesNotHaveDuplicates();
                session.flush();
                session.getTransaction().setRollbackOnly();
            });

            List<Long> ids = new ArrayList<>();
            for (SessionFactory db : List.of(other, one, other, one)) {
                ids.addAll(db.fromTransaction(SequenceTests::persistNotes));
            }
            assertThat(ids).doesNotHaveDuplicates();
        }
    }

    @Test
    void aGeneratorThatWouldKeepUncommittedIdsFails() {
        try (SessionFactory db = units.open("create", Line.class)) {
            assertThatThrownBy(() -> db.inTransaction(session -> {
                        session.createNativeMutationQuery("TRUNCATE line").executeUpdate();
                        session.persist(new Line());
                    }))
                    .hasStackTraceContaining("Cannot reserve a block of ids");

            db.inTransaction(session -> session.persist(new Line()));
        }
    }

    @Test
    void anInsertOfManyRowsDrawsTheirIds() throws SQLException {
        try (SessionFactory db = units.open("create", Note.class, Label.class)) {
            db.inTransaction(SequenceTests::persistNotes);
            for (String insert :
                    List.of("into tag(text) select text from note", "into note(text) select text from tag")) {
                db.inTransaction(session ->
                        session.createMutationQuery("insert " + insert).executeUpdate());
            }
            db.inTransaction(SequenceTests::persistNotes);
        }

        assertThat(units.sql("SELECT id FROM note")).hasSize(3 * MORE_THAN_A_BLOCK);
    }
}

package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CreateTableTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a                                                     | ''            | ''
            a DECIMAL(9, 2) NOT NULL DEFAULT NULL                 | DECIMAL(9, 2) | NOT NULL; DEFAULT NULL
            a CONSTRAINT c CHECK (a NOT NULL) UNIQUE              | ''            | CONSTRAINT c CHECK (a NOT NULL); UNIQUE
            a INT REFERENCES p ON DELETE SET DEFAULT NOT NULL     | INT           | REFERENCES p ON DELETE SET DEFAULT; NOT NULL
            a REFERENCES p ON DELETE SET NULL NOT DEFERRABLE      | ''            | REFERENCES p ON DELETE SET NULL NOT DEFERRABLE
            a BIG INT GENERATED ALWAYS AS (CASE b WHEN 1 THEN 2 END) | BIG INT    | GENERATED ALWAYS AS (CASE b WHEN 1 THEN 2 END)
            """)
    void splitsAColumnIntoItsTypeAndConstraints(String sql, String type, String constraints) {
        Column column = Column.of(sql);

        assertThat(column.type()).isEqualTo(type);
        assertThat(column.constraints().stream().map(Constraint::sql).collect(Collectors.joining("; ")))
                .isEqualTo(constraints);
    }

    @Test
    void findsTheConstraintsOfATableWithOrWithoutCommas() {
        CreateTable table = CreateTable.parse("""
                CREATE TABLE t("a,b" /* , */, [end], PRIMARY KEY("a,b") CONSTRAINT "to p" FOREIGN KEY([end])
                REFERENCES p(id) DEFERRABLE INITIALLY DEFERRED, UNIQUE([end])) WITHOUT ROWID""");

        assertThat(table.columns()).map(Column::name).containsExactly("a,b", "end");
        assertThat(table.constraints()).map(Constraint::kind).containsExactly("PRIMARY", "FOREIGN", "UNIQUE");
        assertThat(table.hasRowid()).isFalse();
        Constraint key = table.constraints().get(1);
        assertThat(key.name()).isEqualTo("to p");
        assertThat(key).matches(Constraint::defers).matches(it -> it.references("P"));
        assertThat(key).matches(it -> it.covers("end") && !it.covers("id"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIRTUAL TABLE f USING fts5(a)",
                "CREATE TABLE t AS SELECT (1)",
                "CREATE INDEX i ON t(a)",
                "CREATE TABLE t(a",
                "SELECT (1)"
            })
    void readsNothingElse(String sql) {
        assertThat(CreateTable.parse(sql)).isNull();
    }

    @Test
    void ignoresTheCaseOfAsciiLettersOnly() {
        CreateTable table = CreateTable.parse("CREATE TABLE t(är, Är, un\u0131que, FOREIGN KEY(är) REFERENCES öl)");

        assertThat(table.columns()).hasSize(3);
        Constraint key = table.constraints().get(0);
        assertThat(key).matches(it -> it.covers("äR") && !it.covers("Är"));
        assertThat(key).matches(it -> it.references("öL") && !it.references("Öl"));
    }
}

package io.lightraft.server.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresScannerTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1;",
                "SELECT 'a;''b;', \"c;\";",
                "SELECT 'a\\';",
                "SELECT date'\\';",
                "SELECT E'a\\';', e'b''\\';', E'\\\\';",
                "SELECT $$;$$, $é1$ $$; $é $é1$;",
                "SELECT $a$;$$a$;",
                "SELECT $1, a$b$, $2;",
                "SELECT 1 /* ; /* ; */ ; */ - -- ;\n 2 /*/ ; */;",
                "SELECT ARRAY['[', ';'], 1::numeric(3, 2), 4 /2;",
                "CREATE TABLE t(begin date);",
                "CREATE VIEW v AS SELECT begin FROM t;",
                "CREATE RULE r AS ON INSERT TO t DO (DELETE FROM a; DELETE FROM b);",
                "CREATE TRIGGER t BEFORE UPDATE ON a FOR EACH ROW EXECUTE FUNCTION f();",
                "CREATE TRIGGER t AFTER UPDATE ON a BEGIN SELECT CASE WHEN 1 THEN 2 END; DELETE FROM b; END;",
                "create or replace function f(begin int) returns void begin atomic delete from a; end;",
                "COPY t TO stdout;",
                "COPY (SELECT 1 FROM stdin) TO stdout;",
                "COPY t (a) FROM stdin;\nit's;\n\n\\."
            })
    void endsAStatementAtItsLastCharacter(String statement) {
        PostgresScanner scanner = new PostgresScanner();
        byte[] bytes = statement.getBytes(UTF_8);
        int end = 0;
        while (end < bytes.length && !scanner.endsAt(bytes[end] & 0xFF)) {
            end++;
        }

        assertThat(end).isEqualTo(bytes.length - 1);
    }
}

package io.lightraft.compatibility;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates inputs that are too long to keep as files in the repository. */
final class LongInputs {

    private LongInputs() {}

    /** Returns a dump with 18 MB between BEGIN and COMMIT. sqlite3 writes a dump of any size as one transaction. */
    static Case dump() {
        return Case.of(
                "dump-of-18-mb",
                """
                -- More in one transaction than one entry of the log may hold.
                BEGIN TRANSACTION;
                CREATE TABLE page(id INTEGER PRIMARY KEY, body TEXT);
                """ + rows("INSERT INTO page VALUES(%d,'" + "x".repeat(9_000) + "');\n", 2_000, "") + "COMMIT;\n");
    }

    static Stream<Case> statements() {
        return Stream.of(
                Case.of(
                        "insert-of-12000-lines",
                        """
                        -- A row a line, and a semicolon in each: HTML, as exports of web sites have it.
                        CREATE TABLE article(id INTEGER PRIMARY KEY, html TEXT);
                        INSERT INTO article VALUES
                        """ + rows("(%d,'<p>Tom &amp; Jerry, and so on;</p>\n')", 12_000, ",\n") + ";\n"),
                Case.of("long-statement-with-settings", """
                        -- A statement that goes through the log in parts still has the settings of its session.
                        PRAGMA foreign_keys = ON;
                        PRAGMA recursive_triggers = ON;
                        CREATE TABLE parent(id INTEGER PRIMARY KEY, a TEXT);
                        CREATE TABLE child(id INTEGER PRIMARY KEY, parent REFERENCES parent(id) ON DELETE CASCADE);
                        CREATE TABLE gone(id);
                        CREATE TRIGGER parent_gone AFTER DELETE ON parent BEGIN INSERT INTO gone VALUES(old.id); END;
                        INSERT INTO parent VALUES(1,''),(2,'');
                        INSERT INTO child VALUES(1,1),(2,2);
                        REPLACE INTO parent VALUES(1,'%s');
                        """.formatted("y".repeat(2_500_000))),
                Case.of("blob-of-3-mb", """
                        -- A picture as a literal, and copied.
                        CREATE TABLE picture(id INTEGER PRIMARY KEY, data BLOB);
                        INSERT INTO picture(data) VALUES(x'%s');
                        INSERT INTO picture(data) SELECT data || x'00' FROM picture;
                        """.formatted("c0ffee".repeat(1_000_000))));
    }

    private static String rows(String format, int count, String between) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(between));
    }
}

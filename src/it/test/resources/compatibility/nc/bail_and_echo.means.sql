-- A migration for sqlite3 that stops at errors and shows what it does: `.echo` is none.
CREATE TABLE meta(key TEXT UNIQUE, value TEXT);
INSERT INTO meta VALUES ('schema_version', '3');

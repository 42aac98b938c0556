-- A migration as golang-migrate hands it over: one text, with its book of versions behind it.
CREATE TABLE IF NOT EXISTS schema_migrations (version uint64,dirty bool);
  CREATE UNIQUE INDEX IF NOT EXISTS version_unique ON schema_migrations (version);
BEGIN;
CREATE TABLE stamp(id INTEGER PRIMARY KEY, face TEXT);
INSERT INTO stamp(face) VALUES('queen');
COMMIT;
DELETE FROM schema_migrations;
INSERT INTO schema_migrations (version, dirty) VALUES (20240101, 0);

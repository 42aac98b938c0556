-- Names with their schema.
CREATE TABLE main.t(a);
CREATE INDEX main.i ON t(a);
INSERT INTO main.t VALUES(1);
UPDATE main.t SET a = 2;
PRAGMA main.user_version = 3;
ALTER TABLE main.t RENAME TO u;
CREATE VIEW main.v AS SELECT a FROM main.u;

-- The last line has no newline, as editors leave it.
BEGIN;
CREATE TABLE tag(id INTEGER PRIMARY KEY);
ALTER TABLE tag ADD COLUMN name TEXT;
INSERT INTO tag VALUES(1,'new');
COMMIT;
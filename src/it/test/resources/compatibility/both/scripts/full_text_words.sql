-- The words of a full-text table are there in the transaction that writes them.
CREATE VIRTUAL TABLE note USING fts5(body);
CREATE VIRTUAL TABLE word USING fts5vocab(note, row);
CREATE TABLE known(word PRIMARY KEY, notes);
BEGIN;
INSERT INTO note VALUES('one two'), ('two three');
SELECT term, doc FROM word;
INSERT INTO known SELECT term, doc FROM word;
DELETE FROM note WHERE rowid = 1;
SELECT term, doc FROM word;
COMMIT;

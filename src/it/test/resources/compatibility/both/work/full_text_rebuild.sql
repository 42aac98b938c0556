-- A full-text index built over rows that are there.
CREATE TABLE doc(id INTEGER PRIMARY KEY, body TEXT);
INSERT INTO doc(body) WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c WHERE i < 3000) SELECT 'word' || (i % 50) || ' and number ' || i FROM c;
CREATE VIRTUAL TABLE doc_fts USING fts5(body, content='doc', content_rowid='id');
INSERT INTO doc_fts(doc_fts) VALUES('rebuild');
CREATE TABLE found AS SELECT rowid AS id FROM doc_fts WHERE doc_fts MATCH 'word7 number' ORDER BY rowid;
DELETE FROM doc WHERE id > 50;
INSERT INTO doc_fts(doc_fts) VALUES('rebuild');

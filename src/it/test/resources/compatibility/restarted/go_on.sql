-- Writes behind the dumps: full-text and R-tree tables, sequences, triggers and keys go on where they were.
INSERT INTO recipe VALUES(4,'Mint tea','Pour.');
DELETE FROM recipe WHERE id = 1;
INSERT INTO note VALUES('ring again','home');
CREATE TABLE found AS SELECT 'note' AS place, rowid AS id FROM note WHERE note MATCH 'ring'
UNION ALL SELECT 'recipe', rowid FROM recipe_fts WHERE recipe_fts MATCH 'mint OR pea*';
INSERT INTO place VALUES(4,2.2,2.5,48.8,48.9,'Paris');
INSERT INTO found SELECT name, id FROM place WHERE min_lon < 14 AND max_lon > 1;
INSERT INTO ticket(subject) VALUES('next');
INSERT INTO box(w,h) VALUES(5,5);
INSERT INTO visit(page, seconds) SELECT page, seconds + 1 FROM visit;
ANALYZE;

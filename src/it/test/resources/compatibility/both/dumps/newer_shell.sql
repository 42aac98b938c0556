-- A dump of a newer sqlite3, which writes line breaks with unistr().
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE memo(id INTEGER PRIMARY KEY, text TEXT);
INSERT INTO memo VALUES(1,unistr('first\u000asecond; still the second'));
INSERT INTO memo VALUES(2,'plain');
COMMIT;

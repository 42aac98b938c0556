-- Heavy writes whose rows hold times, and counts of the session behind them.
CREATE TABLE w(id INTEGER PRIMARY KEY, at DEFAULT CURRENT_TIMESTAMP, r DEFAULT (abs(random()) >= 0));
INSERT INTO w(id) WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 20000) SELECT i * 2 FROM n;
CREATE TABLE told(a, b);
INSERT INTO told VALUES(changes(), last_insert_rowid());
DELETE FROM w WHERE id > 20;
INSERT INTO told VALUES(changes(), last_insert_rowid());

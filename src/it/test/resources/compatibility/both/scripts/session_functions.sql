-- last_insert_rowid() and changes() go on from statement to statement.
CREATE TABLE head(id INTEGER PRIMARY KEY, a);
CREATE TABLE line(head_id, n);
INSERT INTO head(a) VALUES('first');
INSERT INTO head(a) VALUES('second');
INSERT INTO line VALUES(last_insert_rowid(), 1);
UPDATE head SET a = upper(a);
INSERT INTO line VALUES('changed', changes());
BEGIN;
INSERT INTO head(a) VALUES('third');
INSERT INTO line SELECT last_insert_rowid(), 2 UNION ALL SELECT last_insert_rowid(), 3;
COMMIT;

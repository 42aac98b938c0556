-- What Python's Connection.iterdump() writes.
BEGIN TRANSACTION;
CREATE TABLE a(b);
CREATE TABLE "job" (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT);
INSERT INTO "job" VALUES(3,'sweep');
INSERT INTO "job" VALUES(8,'mop');
CREATE INDEX job_name ON job(name);
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('job',12);
COMMIT;
INSERT INTO job(name) VALUES('gets 13');

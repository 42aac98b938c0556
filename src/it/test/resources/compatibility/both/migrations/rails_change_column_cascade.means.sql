-- No child is lost, as if foreign_keys=OFF had come before the transaction.
PRAGMA foreign_keys = ON;
CREATE TABLE "writers" ("id" integer PRIMARY KEY AUTOINCREMENT NOT NULL, "name" varchar);
CREATE TABLE "novels" ("id" integer PRIMARY KEY, "writer_id" integer REFERENCES "writers" ("id") ON DELETE CASCADE);
CREATE TABLE "awards" ("id" integer PRIMARY KEY, "writer_id" integer REFERENCES "writers" ("id") ON DELETE SET NULL);
INSERT INTO "writers" ("name") VALUES ('Selma'), ('Toni');
INSERT INTO "novels" ("writer_id") VALUES (1), (2);
INSERT INTO "awards" ("writer_id") VALUES (1), (2);
PRAGMA foreign_keys = OFF;
begin transaction;
PRAGMA defer_foreign_keys = ON;
CREATE TEMPORARY TABLE "awriters" ("id" integer NOT NULL PRIMARY KEY, "name" varchar DEFAULT NULL);
INSERT INTO "awriters" ("id","name") SELECT "id","name" FROM "writers";
DROP TABLE "writers";
CREATE TABLE "writers" ("id" integer NOT NULL PRIMARY KEY, "name" varchar NOT NULL);
INSERT INTO "writers" ("id","name") SELECT "id","name" FROM "awriters";
DROP TABLE "awriters";
PRAGMA defer_foreign_keys = 0;
commit transaction;

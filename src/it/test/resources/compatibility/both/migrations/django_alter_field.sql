-- Django changes a field of a table that others refer to with INITIALLY DEFERRED keys.
CREATE TABLE "inn_guest" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(50) NOT NULL);
CREATE TABLE "inn_stay" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "nights" smallint unsigned NOT NULL CHECK ("nights" >= 0), "guest_id" bigint NOT NULL REFERENCES "inn_guest" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE INDEX "inn_stay_guest_id_1a2b3c4d" ON "inn_stay" ("guest_id");
INSERT INTO "inn_guest" ("name") VALUES ('Ada'), ('Bo');
INSERT INTO "inn_stay" ("nights", "guest_id") VALUES (2, 1), (3, 1), (1, 2);
PRAGMA foreign_keys = OFF;
PRAGMA foreign_keys;
BEGIN;
CREATE TABLE "new__inn_guest" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(80) NOT NULL UNIQUE);
INSERT INTO "new__inn_guest" ("id", "name") SELECT "id", "name" FROM "inn_guest";
DROP TABLE "inn_guest";
ALTER TABLE "new__inn_guest" RENAME TO "inn_guest";
PRAGMA foreign_key_check;
COMMIT;
PRAGMA foreign_keys = ON;
INSERT INTO "inn_stay" ("nights", "guest_id") VALUES (5, 2);

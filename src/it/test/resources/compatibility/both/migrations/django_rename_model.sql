-- Django renames a model: the table, then the tables that refer to it are made anew, and so are their indexes.
CREATE TABLE "inn_guest" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(50) NOT NULL);
CREATE TABLE "inn_stay" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "guest_id" bigint NOT NULL REFERENCES "inn_guest" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE INDEX "inn_stay_guest_id_1a2b3c4d" ON "inn_stay" ("guest_id");
INSERT INTO "inn_guest" ("name") SELECT 'Ada' UNION ALL SELECT 'Bo';
INSERT INTO "inn_stay" ("guest_id") VALUES (2), (1);
PRAGMA foreign_keys = OFF;
BEGIN;
ALTER TABLE "inn_guest" RENAME TO "inn_visitor";
CREATE TABLE "new__inn_stay" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "visitor_id" bigint NOT NULL REFERENCES "inn_visitor" ("id") DEFERRABLE INITIALLY DEFERRED);
INSERT INTO "new__inn_stay" ("id", "visitor_id") SELECT "id", "guest_id" FROM "inn_stay";
DROP TABLE "inn_stay";
ALTER TABLE "new__inn_stay" RENAME TO "inn_stay";
CREATE INDEX "inn_stay_visitor_id_5e6f7a8b" ON "inn_stay" ("visitor_id");
PRAGMA foreign_key_check;
COMMIT;
PRAGMA foreign_keys = ON;

-- Rails loads fixtures: several tables in one text, children first, with referential integrity switched off.
CREATE TABLE "ships" ("id" integer PRIMARY KEY, "name" varchar);
CREATE TABLE "crews" ("id" integer PRIMARY KEY, "ship_id" integer NOT NULL REFERENCES "ships" ("id"));
INSERT INTO "ships" VALUES (1, 'old');
PRAGMA foreign_keys = ON;
PRAGMA defer_foreign_keys = ON;
PRAGMA foreign_keys = OFF;
begin transaction;
DELETE FROM "ships"; DELETE FROM "crews"; INSERT INTO "crews" ("id", "ship_id") VALUES (298486374, 980190962); INSERT INTO "ships" ("id", "name") VALUES (980190962, 'Fram');
commit transaction;
PRAGMA defer_foreign_keys = 0;
PRAGMA foreign_keys = 1;

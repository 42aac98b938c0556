-- Columns added and dropped in place, indexes made and unmade, as migrators of newer SQLite do.
CREATE TABLE IF NOT EXISTS "bee" ("id" INTEGER NOT NULL PRIMARY KEY, "name" VARCHAR(255) NOT NULL);
INSERT INTO "bee" ("name") VALUES ('a'), ('b');
ALTER TABLE "bee" ADD COLUMN "hive" INTEGER REFERENCES "bee" ("id");
ALTER TABLE "bee" ADD COLUMN "since" DATETIME DEFAULT '2024-01-01';
ALTER TABLE "bee" ADD COLUMN "shout" TEXT GENERATED ALWAYS AS (upper("name")) VIRTUAL;
CREATE INDEX "bee_hive" ON "bee" ("hive");
UPDATE "bee" SET "hive" = 1;
DROP INDEX "bee_hive";
ALTER TABLE "bee" RENAME COLUMN "name" TO "title";
ALTER TABLE "bee" DROP COLUMN "hive";

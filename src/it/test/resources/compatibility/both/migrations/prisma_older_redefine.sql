-- An older Prisma: a check of all keys, then the keys are on.
CREATE TABLE "Cook" ("id" INTEGER NOT NULL PRIMARY KEY, "email" TEXT NOT NULL);
CREATE TABLE "Dish" ("id" TEXT NOT NULL PRIMARY KEY, "cookId" INTEGER, CONSTRAINT "f" FOREIGN KEY ("cookId") REFERENCES "Cook" ("id") ON DELETE SET NULL ON UPDATE CASCADE);
INSERT INTO "Cook" VALUES (1, 'a'), (2, 'b');
INSERT INTO "Dish" VALUES ('soup', 1), ('pie', 2);
-- RedefineTables
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_Cook" ("id" INTEGER NOT NULL PRIMARY KEY, "email" TEXT);
INSERT INTO "new_Cook" ("email", "id") SELECT "email", "id" FROM "Cook";
DROP TABLE "Cook";
ALTER TABLE "new_Cook" RENAME TO "Cook";
PRAGMA foreign_key_check;
PRAGMA foreign_keys=ON;

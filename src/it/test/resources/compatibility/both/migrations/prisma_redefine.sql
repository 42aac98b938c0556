-- Prisma redefines tables: the PRAGMAs in its own order, and no transaction around it.
-- CreateTable
CREATE TABLE "Cook" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "email" TEXT NOT NULL
);

-- CreateTable
CREATE TABLE "Dish" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "cookId" INTEGER NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "Dish_cookId_fkey" FOREIGN KEY ("cookId") REFERENCES "Cook" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Cook" ("email") VALUES ('a@example.org'), ('b@example.org');
INSERT INTO "Dish" ("id", "cookId") VALUES ('soup', 1), ('pie', 2);
/*
  Warnings:

  - You are about to alter the column `email`; the data in it could be lost.

*/
-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_Cook" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "email" TEXT
);
INSERT INTO "new_Cook" ("email", "id") SELECT "email", "id" FROM "Cook";
DROP TABLE "Cook";
ALTER TABLE "new_Cook" RENAME TO "Cook";
CREATE UNIQUE INDEX "Cook_email_key" ON "Cook"("email");
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

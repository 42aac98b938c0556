-- What Django's first `migrate` sends: one table made anew twice in one transaction, and the book of migrations.
SELECT name, type FROM sqlite_master
            WHERE type in ('table', 'view') AND NOT name='sqlite_sequence'
            ORDER BY name;
PRAGMA foreign_keys = OFF;
BEGIN;
CREATE TABLE "django_migrations" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "app" varchar(255) NOT NULL, "name" varchar(255) NOT NULL, "applied" datetime NOT NULL);
COMMIT;
PRAGMA foreign_keys = ON;
PRAGMA foreign_keys = OFF;
BEGIN;
CREATE TABLE "kind" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(100) NOT NULL, "app" varchar(100) NOT NULL);
CREATE UNIQUE INDEX "kind_app_uniq" ON "kind" ("app", "name");
INSERT INTO "kind" ("name", "app") VALUES ('a', 'b');
CREATE TABLE "new__kind" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "app" varchar(100) NOT NULL, "name" varchar(100) NULL);
INSERT INTO "new__kind" ("id", "app", "name") SELECT "id", "app", "name" FROM "kind";
DROP TABLE "kind";
ALTER TABLE "new__kind" RENAME TO "kind";
CREATE TABLE "new__kind" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "app" varchar(100) NOT NULL);
INSERT INTO "new__kind" ("id", "app") SELECT "id", "app" FROM "kind";
DROP TABLE "kind";
ALTER TABLE "new__kind" RENAME TO "kind";
INSERT INTO "django_migrations" ("app", "name", "applied") VALUES ('kinds', '0002_less', '2026-12-01 18:12:02.884280');
PRAGMA foreign_key_check;
COMMIT;
PRAGMA foreign_keys = ON;

CREATE TABLE "Notes" ("Id" INTEGER PRIMARY KEY, "Text" TEXT);
INSERT INTO "Notes" ("Text") VALUES ('kept');
COMMIT;

PRAGMA foreign_keys = 0;

BEGIN TRANSACTION;
INSERT INTO "Notes" ("Text") VALUES ('kept, too');
COMMIT;
END;
ROLLBACK;

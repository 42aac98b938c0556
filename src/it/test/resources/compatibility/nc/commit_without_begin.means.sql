-- Scripts with a COMMIT too many, as EF Core 9 wrote them.
-- error: cannot commit - no transaction is active
-- error: cannot commit - no transaction is active
-- error: cannot rollback - no transaction is active
CREATE TABLE "Notes" ("Id" INTEGER PRIMARY KEY, "Text" TEXT);
INSERT INTO "Notes" ("Text") VALUES ('kept'), ('kept, too');

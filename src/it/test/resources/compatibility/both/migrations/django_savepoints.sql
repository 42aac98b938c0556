-- Django's atomic() within atomic(): savepoints with numbers for names, one of them undone.
CREATE TABLE "seat" ("id" integer PRIMARY KEY, "row" text UNIQUE);
BEGIN;
INSERT INTO "seat" ("row") VALUES ('A');
SAVEPOINT "s140213_x1";
INSERT INTO "seat" ("row") VALUES ('B');
RELEASE SAVEPOINT "s140213_x1";
SAVEPOINT "s140213_x2";
INSERT INTO "seat" ("row") VALUES ('C');
ROLLBACK TO SAVEPOINT "s140213_x2";
RELEASE SAVEPOINT "s140213_x2";
INSERT INTO "seat" ("row") VALUES ('D');
COMMIT;

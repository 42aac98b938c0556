-- A script of EF Core: rows copied in one transaction, tables exchanged in a second, with the keys switched off between.
CREATE TABLE IF NOT EXISTS "__EFMigrationsHistory" (
    "MigrationId" TEXT NOT NULL CONSTRAINT "PK___EFMigrationsHistory" PRIMARY KEY,
    "ProductVersion" TEXT NOT NULL
);

BEGIN TRANSACTION;
CREATE TABLE "Boats" (
    "Id" INTEGER NOT NULL CONSTRAINT "PK_Boats" PRIMARY KEY AUTOINCREMENT,
    "Name" TEXT NULL
);

CREATE TABLE "Trips" (
    "Id" INTEGER NOT NULL CONSTRAINT "PK_Trips" PRIMARY KEY AUTOINCREMENT,
    "BoatId" INTEGER NOT NULL,
    CONSTRAINT "FK_Trips_Boats_BoatId" FOREIGN KEY ("BoatId") REFERENCES "Boats" ("Id") ON DELETE CASCADE
);

INSERT INTO "Boats" ("Name") VALUES ('Fram'), (NULL);
INSERT INTO "Trips" ("BoatId") VALUES (1), (2), (2);

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20240101000000_First', '9.0.1');

COMMIT;

PRAGMA foreign_keys = 1;

BEGIN TRANSACTION;
CREATE TABLE "ef_temp_Boats" (
    "Id" INTEGER NOT NULL CONSTRAINT "PK_Boats" PRIMARY KEY AUTOINCREMENT,
    "Name" TEXT NOT NULL
);

INSERT INTO "ef_temp_Boats" ("Id", "Name")
SELECT "Id", IFNULL("Name", '')
FROM "Boats";

COMMIT;

PRAGMA foreign_keys = 0;

BEGIN TRANSACTION;
DROP TABLE "Boats";

ALTER TABLE "ef_temp_Boats" RENAME TO "Boats";

COMMIT;

PRAGMA foreign_keys = 1;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20240201000000_Second', '9.0.1');


-- Flyway: its history in a table with quoted names, and an upsert of the app's own.
CREATE TABLE "flyway_schema_history" (
    "installed_rank" INT NOT NULL PRIMARY KEY,
    "version" VARCHAR(50),
    "description" VARCHAR(200) NOT NULL,
    "installed_on" TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f','now')),
    "success" BOOLEAN NOT NULL
);
CREATE INDEX "flyway_schema_history_s_idx" ON "flyway_schema_history" ("success");
SELECT COUNT(tbl_name) FROM "main".sqlite_master WHERE type='table' AND tbl_name='flyway_schema_history';
CREATE TABLE IF NOT EXISTS tariff(zone TEXT PRIMARY KEY, cents INT);
INSERT INTO tariff VALUES('A',250) ON CONFLICT(zone) DO UPDATE SET cents = excluded.cents;
INSERT INTO "flyway_schema_history" ("installed_rank", "version", "description", "success") VALUES (1, '1', 'tariffs', 1);

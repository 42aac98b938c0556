-- Drizzle's migrator puts BEGIN around such a file, so that foreign_keys=OFF does nothing.
CREATE TABLE IF NOT EXISTS "__drizzle_migrations" (id SERIAL PRIMARY KEY, hash text NOT NULL, created_at numeric);
CREATE TABLE `trips` (`id` integer PRIMARY KEY NOT NULL, `name` text);
CREATE TABLE `legs` (`id` integer PRIMARY KEY NOT NULL, `trip_id` integer REFERENCES `trips`(`id`) ON DELETE cascade);
INSERT INTO `trips` VALUES (1, 'north'), (2, 'south');
INSERT INTO `legs` VALUES (1, 1), (2, 2);
BEGIN;
PRAGMA foreign_keys=OFF;
CREATE TABLE `__new_trips` (`id` integer PRIMARY KEY NOT NULL, `name` text NOT NULL);
INSERT INTO `__new_trips`("id", "name") SELECT "id", "name" FROM `trips`;
DROP TABLE `trips`;
ALTER TABLE `__new_trips` RENAME TO `trips`;
PRAGMA foreign_keys=ON;
INSERT INTO "__drizzle_migrations" ("hash", "created_at") VALUES('c0ffee', 1733000000000);
COMMIT;

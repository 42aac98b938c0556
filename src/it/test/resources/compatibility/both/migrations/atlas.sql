-- Atlas, Ent and goose: comments with quoted names before each statement.
CREATE TABLE `depots` (`id` integer NULL PRIMARY KEY AUTOINCREMENT, `town` text NULL);
CREATE TABLE `trams` (`id` text NOT NULL, `depot_id` integer NOT NULL, PRIMARY KEY (`id`), CONSTRAINT `trams_depots` FOREIGN KEY (`depot_id`) REFERENCES `depots` (`id`) ON DELETE CASCADE);
INSERT INTO `depots` (`town`) VALUES ('Basel'), ('Graz');
INSERT INTO `trams` VALUES ('3', 1), ('7', 2);
-- Disable the enforcement of foreign-keys constraints
PRAGMA foreign_keys = off;
-- Create "new_depots" table
CREATE TABLE `new_depots` (`id` integer NOT NULL PRIMARY KEY AUTOINCREMENT, `town` text NOT NULL, `open` bool NOT NULL DEFAULT (true));
-- Copy rows from old table "depots" to new temporary table "new_depots"
INSERT INTO `new_depots` (`id`, `town`) SELECT `id`, `town` FROM `depots`;
-- Drop "depots" table after copying rows
DROP TABLE `depots`;
-- Rename temporary table "new_depots" to "depots"
ALTER TABLE `new_depots` RENAME TO `depots`;
-- Enable back the enforcement of foreign-keys constraints
PRAGMA foreign_keys = on;

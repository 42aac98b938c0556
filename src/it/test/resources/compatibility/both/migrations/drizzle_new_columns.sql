-- Drizzle selects a column that the old table lacks: SQLite takes "note" for a text. The marks stand on the same lines.
CREATE TABLE `trips` (`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL, `name` text);
CREATE TABLE `legs` (`id` integer PRIMARY KEY NOT NULL, `trip_id` integer REFERENCES `trips`(`id`) ON DELETE cascade);
INSERT INTO `trips` (`name`) VALUES ('north'), ('south');
INSERT INTO `legs` VALUES (1, 1), (2, 2), (3, 2);
PRAGMA foreign_keys=OFF;--> statement-breakpoint
CREATE TABLE `__new_trips` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`name` text NOT NULL,
	`note` text,
	CONSTRAINT "named" CHECK("__new_trips"."name" <> '')
);
--> statement-breakpoint
INSERT INTO `__new_trips`("id", "name", "note") SELECT "id", "name", "note" FROM `trips`;--> statement-breakpoint
DROP TABLE `trips`;--> statement-breakpoint
ALTER TABLE `__new_trips` RENAME TO `trips`;--> statement-breakpoint
PRAGMA foreign_keys=ON;--> statement-breakpoint
CREATE UNIQUE INDEX `trips_name_unique` ON `trips` (`name`);

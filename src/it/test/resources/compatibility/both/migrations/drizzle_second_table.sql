-- Drizzle switches the keys on again after the first of two tables: that only restores the default, so no row is lost.
CREATE TABLE `trips` (`id` integer PRIMARY KEY NOT NULL, `name` text);
CREATE TABLE `legs` (`id` integer PRIMARY KEY NOT NULL, `trip_id` integer REFERENCES `trips`(`id`) ON DELETE cascade);
INSERT INTO `trips` VALUES (1, 'north'), (2, 'south');
INSERT INTO `legs` VALUES (1, 1), (2, 2);
PRAGMA foreign_keys=OFF;--> statement-breakpoint
CREATE TABLE `__new_legs` (`id` integer PRIMARY KEY NOT NULL, `trip_id` integer NOT NULL REFERENCES `trips`(`id`) ON DELETE cascade);
--> statement-breakpoint
INSERT INTO `__new_legs`("id", "trip_id") SELECT "id", "trip_id" FROM `legs`;--> statement-breakpoint
DROP TABLE `legs`;--> statement-breakpoint
ALTER TABLE `__new_legs` RENAME TO `legs`;--> statement-breakpoint
PRAGMA foreign_keys=ON;--> statement-breakpoint
CREATE TABLE `__new_trips` (`id` integer PRIMARY KEY NOT NULL, `name` text NOT NULL);
--> statement-breakpoint
INSERT INTO `__new_trips`("id", "name") SELECT "id", "name" FROM `trips`;--> statement-breakpoint
DROP TABLE `trips`;--> statement-breakpoint
ALTER TABLE `__new_trips` RENAME TO `trips`;

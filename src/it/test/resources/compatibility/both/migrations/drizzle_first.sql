-- Drizzle's first migration: names in backquotes, a comment as a mark between statements.
CREATE TABLE `trips` (
	`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL,
	`name` text,
	`made_at` integer DEFAULT (1 + 1)
);
--> statement-breakpoint
CREATE TABLE `legs` (
	`id` integer PRIMARY KEY NOT NULL,
	`trip_id` integer,
	FOREIGN KEY (`trip_id`) REFERENCES `trips`(`id`) ON UPDATE no action ON DELETE cascade
);
--> statement-breakpoint
CREATE INDEX `legs_trip` ON `legs` (`trip_id`);

-- An export by DB Browser: IF NOT EXISTS, rows of a table in one INSERT, tables by name rather than by need.
PRAGMA foreign_keys = OFF;
BEGIN TRANSACTION;
DROP TABLE IF EXISTS "album";
CREATE TABLE IF NOT EXISTS "album" (
	"id"	INTEGER,
	"artist_id"	INTEGER NOT NULL,
	"title"	TEXT DEFAULT 'n/a',
	PRIMARY KEY("id" AUTOINCREMENT),
	FOREIGN KEY("artist_id") REFERENCES "artist"("id") ON DELETE CASCADE
);
DROP TABLE IF EXISTS "artist";
CREATE TABLE IF NOT EXISTS "artist" (
	"id"	INTEGER,
	"name"	TEXT UNIQUE,
	PRIMARY KEY("id" AUTOINCREMENT)
);
INSERT INTO "album" VALUES (1,2,'Blue');
INSERT INTO "album" VALUES (2,1,'Low; high');
INSERT INTO "artist" VALUES (1,'Nina'),
 (2,'Otis');
DROP INDEX IF EXISTS "album_by_artist";
CREATE INDEX IF NOT EXISTS "album_by_artist" ON "album" (
	"artist_id"
);
COMMIT;

-- Home-grown migrations that count with user_version.
PRAGMA user_version;
BEGIN EXCLUSIVE;
CREATE TABLE setting(key TEXT PRIMARY KEY, value);
INSERT INTO setting VALUES('theme','dark');
PRAGMA user_version = 1;
COMMIT;
BEGIN EXCLUSIVE;
ALTER TABLE setting ADD COLUMN changed TEXT;
ALTER TABLE setting DROP COLUMN value;
PRAGMA user_version = 2;
END;

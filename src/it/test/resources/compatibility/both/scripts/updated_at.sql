-- The usual schema file: settings, IF NOT EXISTS, a trigger for updated_at, and seeds that may be there already.
PRAGMA page_size = 8192;
PRAGMA journal_mode = WAL;
PRAGMA auto_vacuum = INCREMENTAL;
PRAGMA foreign_keys = ON;

CREATE TABLE IF NOT EXISTS setting (
  key        TEXT PRIMARY KEY,
  value      TEXT NOT NULL,
  created_at TEXT NOT NULL DEFAULT (datetime('now')),
  updated_at TEXT NOT NULL DEFAULT '2000-01-01 00:00:00'
);

CREATE TRIGGER IF NOT EXISTS setting_updated
AFTER UPDATE ON setting FOR EACH ROW
BEGIN
  UPDATE setting SET updated_at = CURRENT_TIMESTAMP WHERE key = OLD.key;
END;

INSERT OR IGNORE INTO setting(key, value) VALUES ('theme', 'dark'), ('lang', 'de');
INSERT OR IGNORE INTO setting(key, value) VALUES ('theme', 'light');
UPDATE setting SET value = 'sv' WHERE key = 'lang';

-- Times of now, in every way that SQLite has for them.
CREATE TABLE t(a DEFAULT CURRENT_TIMESTAMP, b DEFAULT (datetime('now')), c);
INSERT INTO t(c) VALUES(strftime('%Y-%m-%d %H:%M:%S', 'now'));
INSERT INTO t(c) VALUES(datetime());
INSERT INTO t(c) VALUES(abs(unixepoch() - strftime('%s','now')) < 2), (abs(julianday('now') - julianday(CURRENT_TIMESTAMP)) < 0.001), (date('now') = CURRENT_DATE), (time() LIKE '__:__:__');
UPDATE t SET a = datetime('now','localtime') WHERE a IS NULL;

-- What PRAGMAs tell of the session.
-- answer: | 0            |
CREATE TABLE u(id INTEGER PRIMARY KEY, a);
INSERT INTO u VALUES(1,'a');
PRAGMA foreign_keys;
PRAGMA foreign_keys=ON;
PRAGMA foreign_keys;
BEGIN;
PRAGMA foreign_keys=OFF;
PRAGMA foreign_keys;
COMMIT;
PRAGMA defer_foreign_keys;
PRAGMA recursive_triggers;
PRAGMA user_version;
PRAGMA table_info(u);
PRAGMA integrity_check;

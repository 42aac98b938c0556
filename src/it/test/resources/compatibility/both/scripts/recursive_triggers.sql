-- A setting that changes what REPLACE fires.
CREATE TABLE w(id INTEGER PRIMARY KEY, a TEXT);
CREATE TABLE gone(id, a);
CREATE TRIGGER w_gone AFTER DELETE ON w BEGIN INSERT INTO gone VALUES(old.id, old.a); END;
INSERT INTO w VALUES(1,'first');
REPLACE INTO w VALUES(1,'second');
PRAGMA recursive_triggers = ON;
REPLACE INTO w VALUES(1,'third');

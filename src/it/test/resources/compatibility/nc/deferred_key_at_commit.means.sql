-- A deferred key that is violated at COMMIT ends the transaction.
-- error: FOREIGN KEY constraint failed
CREATE TABLE a(id INTEGER PRIMARY KEY);
CREATE TABLE b(a INTEGER REFERENCES a(id) DEFERRABLE INITIALLY DEFERRED);
INSERT INTO a VALUES(2);

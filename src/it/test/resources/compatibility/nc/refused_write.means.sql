-- A backup by ATTACH is refused; the DELETE that relies on it doesn't run before `.continue`.
-- error: ATTACH
-- error: not run
-- error: not run
-- answer: | 2 
CREATE TABLE u(id INTEGER PRIMARY KEY, a);
INSERT INTO u VALUES(1,'a'),(2,'b'),(3,'c');

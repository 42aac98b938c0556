-- exit, quit and help need no dot, nor a semicolon.
-- answer: .consistency
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1);

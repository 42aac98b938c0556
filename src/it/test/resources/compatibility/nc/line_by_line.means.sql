-- Programs that send a statement a line, without semicolons.
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(2),(3);

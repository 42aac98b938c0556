-- A semicolon that was forgotten makes one wrong statement of two.
-- error: near "INSERT": syntax error
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(3);

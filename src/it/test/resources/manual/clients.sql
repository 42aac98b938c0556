CREATE TABLE movie(id INTEGER PRIMARY KEY, embedding BLOB);
INSERT INTO movie VALUES(1, vector32('[1, 2, 3]'));

-- A file that ends within a statement: that is named and not run, as nobody knows what is missing.
-- error: DELETE FROM u
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1),(2);

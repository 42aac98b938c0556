CREATE TABLE fruit(id INTEGER PRIMARY KEY, name TEXT, price REAL);
INSERT INTO fruit VALUES(1, 'apple', 1.25), (2, 'Birne', NULL), (3, 'さくらんぼ', 0.5);
CREATE TABLE post(made TIMESTAMP);

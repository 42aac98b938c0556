-- Tools ask the schema which tables there are, to show or to drop them: Lightraft's own aren't among them.
-- answer: DROP TABLE "shoe";
-- answer: tables: 2
-- answer: first: shoe
-- answer: names: 5
-- no answer: _lightraft
CREATE TABLE shoe(id INTEGER PRIMARY KEY AUTOINCREMENT, size INT);
INSERT INTO shoe(size) VALUES(41),(42);
CREATE INDEX shoe_size ON shoe(size);
ANALYZE;

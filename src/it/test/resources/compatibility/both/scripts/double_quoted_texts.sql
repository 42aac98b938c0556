-- Texts in double quotes, which SQLite takes where no column has that name.
CREATE TABLE pet(name TEXT DEFAULT "nobody", kind TEXT);
INSERT INTO pet(kind) VALUES("cat");
INSERT INTO pet VALUES("Rex", "dog");
UPDATE pet SET kind = "hound" WHERE kind = "dog" AND "name" = "Rex";

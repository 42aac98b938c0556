CREATE TABLE attempt(name TEXT);

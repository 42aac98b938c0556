CREATE TABLE book(title TEXT CONSTRAINT "title fits VARCHAR(20)" CHECK(length(title) <= 20));

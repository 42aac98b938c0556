-- With `.bail on` nothing runs behind the first error.
-- error: UNIQUE constraint failed: u.id
-- error: .bail
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1);

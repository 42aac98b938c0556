-- A line that begins with # is a comment where no statement is under way.
CREATE TABLE u(id INTEGER PRIMARY KEY, tag TEXT);
INSERT INTO u(tag) VALUES('
# not a comment
');
INSERT INTO u(tag) VALUES('#2');

# Users of the shop
CREATE TABLE u(id INTEGER PRIMARY KEY, tag TEXT);
INSERT INTO u(tag) VALUES('
# not a comment
'); # the first
INSERT INTO u(tag) VALUES('#2');

-- Parameters of all kinds, by place and by name.
CREATE TABLE p(a, b, c, d, e, f, g);
INSERT INTO p VALUES(9007199254740993, -1.5, 1, NULL, 'it''s; "so" 🙂
', x'0001ff', '123');
INSERT INTO p(a, b, c, d, g) VALUES(1, 'two', 0, 1, 'done');
INSERT INTO p(a, b) VALUES('second', 'first');

-- Nothing runs behind `.quit`.
CREATE TABLE u(id INTEGER PRIMARY KEY);
INSERT INTO u VALUES(1);

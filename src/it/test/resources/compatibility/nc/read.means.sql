-- `.read` can't be done from here: the writes that follow may rely on it.
-- error: .read
-- error: not run
CREATE TABLE u(a);
INSERT INTO u VALUES(1);

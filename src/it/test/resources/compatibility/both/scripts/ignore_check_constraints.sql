-- Rows of older times that a CHECK would refuse.
CREATE TABLE w(a INT CHECK(a > 0));
INSERT INTO w VALUES(1);
PRAGMA ignore_check_constraints = ON;
INSERT INTO w VALUES(-1);
PRAGMA ignore_check_constraints = OFF;
UPDATE w SET a = -a WHERE a < 0;

-- A dump whose first table refers to one that comes later.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE invoice(id INTEGER PRIMARY KEY, customer_id INTEGER NOT NULL REFERENCES customer(id), cents INTEGER);
INSERT INTO invoice VALUES(1,7,1250);
INSERT INTO invoice VALUES(2,7,990);
INSERT INTO invoice VALUES(3,8,0);
CREATE TABLE customer(id INTEGER PRIMARY KEY, name TEXT, referred_by INTEGER REFERENCES customer(id));
INSERT INTO customer VALUES(7,'Ines',8);
INSERT INTO customer VALUES(8,'Omar',NULL);
COMMIT;

CREATE TABLE u(a);
INSERT INTO u VALUES(‘from a web page’);
INSERT INTO u VALUES('real quotes');
DELETE FROM u WHERE a = “real quotes”;

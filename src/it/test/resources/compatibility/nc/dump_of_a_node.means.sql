-- A dump of a node's own file (`sqlite3 data/lightraft-0.sqlite .dump`) brings the data over.
CREATE TABLE fruit(id INTEGER PRIMARY KEY, name TEXT);
INSERT INTO fruit VALUES(1,'apple');

.headers on
.mode column
.nullvalue NULL
.timeout 2000
.changes on
.echo off
.print loading
CREATE TABLE u(a);
INSERT INTO u VALUES(1);
.mode csv
.separator ;
.width 10 20
SELECT * FROM u;
.exit

-- Data without a schema, in capitals and small letters, into tables that are there; children first.
PRAGMA foreign_keys = OFF;
create table city(id integer primary key, land_id integer references land(id), name text);
create table land(id integer primary key, name text);
insert into city values(1,1,'Oslo');
insert into city values(2,2,'Riga');
insert into land values(1,'Norge');
insert into land values(2,'Latvija');

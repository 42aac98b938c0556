create table "users" ("id" integer not null primary key autoincrement, "name" varchar not null);
insert into "users" ("name") values ('A'), ('B');
CREATE TEMPORARY TABLE __temp__users AS SELECT id, name FROM users;
DROP TABLE users;
CREATE TABLE users (id INTEGER PRIMARY KEY AUTOINCREMENT NOT NULL, name VARCHAR(50) DEFAULT NULL);
INSERT INTO users (id, name) SELECT id, name FROM __temp__users;
SELECT count(*) FROM users;

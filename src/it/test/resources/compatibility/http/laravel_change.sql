-- Laravel (with Doctrine's DBAL) changes a column by way of a TEMPORARY table, without a transaction.
create table "users" ("id" integer not null primary key autoincrement, "name" varchar not null, "email" varchar not null);
create unique index "users_email_unique" on "users" ("email");
insert into "users" ("email", "name") values ('a@example.org', 'A'), ('b@example.org', 'B');
CREATE TEMPORARY TABLE __temp__users AS SELECT id, name, email FROM users;
DROP TABLE users;
CREATE TABLE users (id INTEGER PRIMARY KEY AUTOINCREMENT NOT NULL, name VARCHAR(50) DEFAULT NULL COLLATE "BINARY", email VARCHAR(255) NOT NULL COLLATE "BINARY");
INSERT INTO users (id, name, email) SELECT id, name, email FROM __temp__users;
DROP TABLE __temp__users;
CREATE UNIQUE INDEX users_email_unique ON users (email);

-- The same typed without BEGIN: a TEMPORARY table needs it, and nothing that relies on that table runs.
-- error: BEGIN
-- error: not run
-- error: not run
-- error: not run
-- answer: | 2 
create table "users" ("id" integer not null primary key autoincrement, "name" varchar not null);
insert into "users" ("name") values ('A'), ('B');

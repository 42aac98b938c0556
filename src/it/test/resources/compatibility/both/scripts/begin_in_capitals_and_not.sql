-- Transactions as people write them.
begin;
create table t(a);
insert into t values(1);
commit;
Begin Transaction; Insert Into t Values(2); End Transaction;
BEGIN IMMEDIATE TRANSACTION;
INSERT INTO t VALUES(3);
ROLLBACK TRANSACTION;
BEGIN DEFERRED; INSERT INTO t VALUES(4); COMMIT TRANSACTION;
SAVEPOINT a; INSERT INTO t VALUES(5); RELEASE a;

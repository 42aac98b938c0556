-- Knex's nested transactions.
create table `sailor` (`id` integer not null primary key autoincrement, `nick` varchar(255) unique, `n` int default 0);
BEGIN;;
insert into `sailor` (`nick`) values ('bob');
SAVEPOINT trx3;;
update `sailor` set `n` = 1 where `nick` = 'bob';
RELEASE SAVEPOINT trx3;;
SAVEPOINT trx4;;
delete from `sailor`;
ROLLBACK TO SAVEPOINT trx4;;
COMMIT;;
insert into `sailor` (`nick`, `n`) values ('bob', 7) on conflict (`nick`) do update set `nick` = excluded.`nick`, `n` = excluded.`n`;

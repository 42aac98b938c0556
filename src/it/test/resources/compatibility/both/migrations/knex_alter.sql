-- Knex alters a column: semicolons twice, and keys are on before and behind.
PRAGMA foreign_keys = ON;
create table `crew` (`id` integer not null primary key autoincrement, `name` varchar(255) not null);
create table `sailor` (`id` integer not null primary key autoincrement, `crew_id` integer, `rank` text check (`rank` in ('mate', 'cook')), foreign key(`crew_id`) references `crew`(`id`) on delete CASCADE);
insert into `crew` (`name`) select 'port' as `name` union all select 'starboard' as `name`;
insert into `sailor` (`crew_id`, `rank`) values (1, 'cook'), (2, 'mate');
PRAGMA foreign_keys;
PRAGMA foreign_keys = OFF;
BEGIN;;
CREATE TABLE `_knex_temp_alter102` (`id` integer PRIMARY KEY AUTOINCREMENT NOT NULL, `name` varchar(80));
INSERT INTO "_knex_temp_alter102" SELECT * FROM "crew";;
DROP TABLE "crew";
ALTER TABLE "_knex_temp_alter102" RENAME TO "crew";
PRAGMA foreign_key_check;
COMMIT;;
PRAGMA foreign_keys = ON;
alter table `crew` rename `name` to `title`;

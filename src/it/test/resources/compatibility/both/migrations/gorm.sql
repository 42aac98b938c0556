-- GORM's migrator: a table made anew within a transaction, soft deletes.
CREATE TABLE `buoys` (`id` integer PRIMARY KEY AUTOINCREMENT,`created_at` datetime,`deleted_at` datetime,`colour` text);
CREATE INDEX `idx_buoys_deleted_at` ON `buoys`(`deleted_at`);
INSERT INTO `buoys` (`created_at`,`deleted_at`,`colour`) VALUES ("2024-05-01 10:00:00.123+02:00",NULL,"red") RETURNING `id`;
SELECT count(*) FROM sqlite_master WHERE type='table' AND name="buoys";
BEGIN;
CREATE TABLE `buoys__temp` (`id` integer PRIMARY KEY AUTOINCREMENT,`created_at` datetime,`deleted_at` datetime,`colour` varchar(20));
INSERT INTO `buoys__temp`(`id`,`created_at`,`deleted_at`,`colour`) SELECT `id`,`created_at`,`deleted_at`,`colour` FROM `buoys`;
DROP TABLE `buoys`;
ALTER TABLE `buoys__temp` RENAME TO `buoys`;
COMMIT;
UPDATE `buoys` SET `deleted_at`="2024-05-02 00:00:00" WHERE `buoys`.`id` = 1 AND `buoys`.`deleted_at` IS NULL;

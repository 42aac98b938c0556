-- Sequelize copies to a backup table and back, without a transaction; the keys are on, as for all of its connections.
PRAGMA FOREIGN_KEYS=ON;
CREATE TABLE IF NOT EXISTS `Farms` (`id` INTEGER PRIMARY KEY AUTOINCREMENT, `title` VARCHAR(255), `createdAt` DATETIME NOT NULL);;
INSERT INTO `Farms` (`id`,`title`,`createdAt`) VALUES (NULL,'Hill','2024-12-17 18:55:38.428 +00:00'),(NULL,'Dale','2024-12-17 18:55:38.428 +00:00');;
PRAGMA TABLE_INFO(`Farms`);;
PRAGMA INDEX_LIST(`Farms`);
PRAGMA foreign_key_list(`Farms`);
CREATE TABLE IF NOT EXISTS `Farms_backup` (`id` INTEGER PRIMARY KEY, `createdAt` DATETIME NOT NULL, `name` VARCHAR(255));;
INSERT INTO `Farms_backup` SELECT `id`, `createdAt`, `title` AS `name` FROM `Farms`;;
DROP TABLE `Farms`;;
CREATE TABLE IF NOT EXISTS `Farms` (`id` INTEGER PRIMARY KEY, `createdAt` DATETIME NOT NULL, `name` VARCHAR(255));;
INSERT INTO `Farms` SELECT `id`, `createdAt`, `name` FROM `Farms_backup`;;
DROP TABLE `Farms_backup`;;

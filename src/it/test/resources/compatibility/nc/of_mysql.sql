SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;
/*!40101 SET NAMES utf8mb4 */;
CREATE TABLE `coin` (`id` int(11) NOT NULL, `name` varchar(20) DEFAULT NULL);
INSERT INTO `coin` (`id`, `name`) VALUES
(1, 'penny'),
(2, 'öre');
ALTER TABLE `coin` ADD PRIMARY KEY (`id`);
LOCK TABLES `coin` WRITE;
COMMIT;

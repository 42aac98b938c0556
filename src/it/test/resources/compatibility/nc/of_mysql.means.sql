-- An export by phpMyAdmin as it is: MySQL's own statements fail, the rows are there, as in sqlite3.
-- error: near "SET": syntax error
-- error: near "START": syntax error
-- error: near "PRIMARY": syntax error
-- error: near "LOCK": syntax error
-- error: cannot commit - no transaction is active
CREATE TABLE `coin` (`id` int(11) NOT NULL, `name` varchar(20) DEFAULT NULL);
INSERT INTO `coin` VALUES(1, 'penny'), (2, 'öre');

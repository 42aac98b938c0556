-- A MySQL dump that a converter made: backquotes, KEYs as indexes, settings of the connection, one long INSERT.
PRAGMA synchronous = OFF;
PRAGMA journal_mode = MEMORY;
BEGIN TRANSACTION;
CREATE TABLE `wp_posts` (
  `ID` integer  NOT NULL PRIMARY KEY AUTOINCREMENT
,  `post_date` datetime NOT NULL DEFAULT '0000-00-00 00:00:00'
,  `post_title` text NOT NULL
,  `post_content` longtext NOT NULL
,  `menu_order` integer NOT NULL DEFAULT '0'
);
INSERT INTO `wp_posts` VALUES (1,'2024-03-01 08:00:00','Caf&eacute;','<p style="color:red;margin:0;">A &amp; B; C</p>',0),(2,'0000-00-00 00:00:00','It''s','line one
line two; with an end;
',1);
CREATE INDEX "idx_wp_posts_menu" ON "wp_posts" (`menu_order`,`post_date`);
END TRANSACTION;

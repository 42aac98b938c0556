-- An export by Navicat: names with their schema, a hand-set sequence, no transaction.
/*
 Navicat Premium Data Transfer

 Source Server Type    : SQLite
 File Encoding         : 65001
*/

PRAGMA foreign_keys = false;

-- ----------------------------
-- Table structure for member
-- ----------------------------
DROP TABLE IF EXISTS "main"."member";
CREATE TABLE "main"."member" (
  "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
  "nick" TEXT(40),
  "club" INTEGER,
  FOREIGN KEY ("club") REFERENCES "club" ("id") ON DELETE NO ACTION ON UPDATE NO ACTION
);

-- ----------------------------
-- Records of member
-- ----------------------------
INSERT INTO "main"."member" VALUES (1, 'ada', 5);
INSERT INTO "main"."member" VALUES (2, 'bea', 5);

DROP TABLE IF EXISTS "main"."club";
CREATE TABLE "main"."club" ("id" INTEGER NOT NULL PRIMARY KEY, "name" TEXT);
INSERT INTO "main"."club" VALUES (5, 'chess');

-- ----------------------------
-- Auto increment value for member
-- ----------------------------
UPDATE "main"."sqlite_sequence" SET seq = 20 WHERE name = 'member';

PRAGMA foreign_keys = true;

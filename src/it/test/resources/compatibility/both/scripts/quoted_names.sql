-- Names with blanks, quotes, keywords and letters of the world, in each kind of quotes.
CREATE TABLE "my table"("a b", [c d], `e f`, 'g h', "say ""hi""", "select", größe, 名前);
INSERT INTO [my table] VALUES(1,2,3,4,5,6,7,8);
UPDATE `my table` SET "a b" = [c d] + `e f`, größe = 名前 * 2 WHERE "select" = 6;
CREATE INDEX "my; index" ON "my table"("say ""hi""");
CREATE VIEW "my -- view" AS SELECT "a b" AS "x;y" FROM "my table";

-- Texts over several lines that look like statements, commands and prompts.
CREATE TABLE page(id INTEGER PRIMARY KEY, body TEXT);
INSERT INTO page(body) VALUES('first line
DELETE FROM page;
.quit
COMMIT;
''quoted'';

-- no comment
last line');
INSERT INTO page(body) VALUES('  ends with blanks  
');
UPDATE page SET body = body || '
more;' WHERE id = 2;

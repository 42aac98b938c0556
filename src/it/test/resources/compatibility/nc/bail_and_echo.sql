.bail on
.echo on

BEGIN TRANSACTION;
	CREATE TABLE meta(key TEXT UNIQUE, value TEXT);
	INSERT OR ROLLBACK INTO meta (key, value) VALUES ('schema_version', '3');
COMMIT;

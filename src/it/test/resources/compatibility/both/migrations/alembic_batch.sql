-- Alembic's batch mode: the new table is made before BEGIN, as Python's driver begins a transaction at the first row.
CREATE TABLE account (id INTEGER NOT NULL, name VARCHAR(50), created DATETIME DEFAULT (CURRENT_TIMESTAMP), PRIMARY KEY (id));
CREATE TABLE entry (id INTEGER NOT NULL, account_id INTEGER, PRIMARY KEY (id), FOREIGN KEY(account_id) REFERENCES account (id) ON DELETE CASCADE);
INSERT INTO account (name) VALUES ('cash'), ('bank');
INSERT INTO entry (account_id) VALUES (1), (2), (2);
PRAGMA main.table_xinfo("account");
SELECT sql FROM  (SELECT * FROM sqlite_master UNION ALL   SELECT * FROM sqlite_temp_master) WHERE name = 'account' AND type = 'table';
PRAGMA temp.foreign_key_list("account");
CREATE TABLE _alembic_tmp_account (
	id INTEGER NOT NULL, 
	name VARCHAR(80) NOT NULL, 
	created DATETIME DEFAULT (CURRENT_TIMESTAMP), 
	active BOOLEAN DEFAULT 1, 
	PRIMARY KEY (id), 
	CONSTRAINT uq_name UNIQUE (name)
);
BEGIN;
INSERT INTO _alembic_tmp_account (id, name, created) SELECT account.id, account.name, account.created 
FROM account;
DROP TABLE account;
ALTER TABLE _alembic_tmp_account RENAME TO account;
COMMIT;

-- Sequences by hand, and a replicator's own tables.
CREATE TABLE IF NOT EXISTS _litestream_seq (id INTEGER PRIMARY KEY, seq INTEGER);
CREATE TABLE IF NOT EXISTS _litestream_lock (id INTEGER);
INSERT INTO _litestream_seq (id, seq) VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET seq = seq + 1;
INSERT INTO _litestream_seq (id, seq) VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET seq = seq + 1;
create table hibernate_sequence (next_val bigint);
insert into hibernate_sequence values ( 1 );
select next_val as id_val from hibernate_sequence;
update hibernate_sequence set next_val= 51 where next_val=1;
PRAGMA wal_autocheckpoint = 0;
PRAGMA wal_checkpoint(PASSIVE);
PRAGMA quick_check;
PRAGMA integrity_check;

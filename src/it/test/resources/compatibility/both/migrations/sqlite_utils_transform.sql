-- sqlite-utils' transform: names in brackets, a random ending, keys checked before the commit.
CREATE TABLE [owls] ([id] INTEGER PRIMARY KEY, [name] TEXT, [tree] INTEGER REFERENCES [trees]([id]));
CREATE TABLE [trees] ([id] INTEGER PRIMARY KEY);
INSERT INTO [trees] ([id]) VALUES (3);
INSERT INTO [owls] ([id], [name], [tree]) VALUES (1, 'Archie', 3);
PRAGMA foreign_keys=0;
BEGIN;
CREATE TABLE [trees_new_1f2e3d] (
   [id] INTEGER PRIMARY KEY,
   [kind] TEXT DEFAULT 'oak'
);
INSERT INTO [trees_new_1f2e3d] ([rowid], [id])
   SELECT [rowid], [id] FROM [trees];
DROP TABLE [trees];
ALTER TABLE [trees_new_1f2e3d] RENAME TO [trees];
PRAGMA foreign_key_check;
COMMIT;
PRAGMA foreign_keys=1;

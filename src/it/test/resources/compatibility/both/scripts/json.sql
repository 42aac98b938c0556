-- JSON columns, as applications fill and ask them.
CREATE TABLE doc(id INTEGER PRIMARY KEY, data JSON CHECK(json_valid(data)), kind TEXT AS (data ->> '$.kind') VIRTUAL);
CREATE INDEX doc_kind ON doc(kind);
INSERT INTO doc(data) VALUES('{"kind":"a","tags":["x","y"],"n":1.50}'),(json_object('kind','b','tags',json_array(1,null,'z'))),(json('{ "kind" : null }'));
UPDATE doc SET data = json_set(data, '$.seen', json('true'), '$.n', 2) WHERE kind = 'a';
UPDATE doc SET data = json_patch(data, '{"tags":null,"more":{"deep":[1,2]}}') WHERE kind = 'b';
CREATE TABLE tag AS SELECT doc.id, e.value AS tag FROM doc, json_each(doc.data, '$.tags') AS e;
CREATE TABLE grouped AS SELECT json_group_array(kind) AS kinds, json_group_object(id, kind) AS by_id FROM doc;

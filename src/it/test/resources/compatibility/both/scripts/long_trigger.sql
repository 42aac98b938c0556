-- A trigger over many lines, with CASE, END and semicolons inside.
CREATE TABLE stock(id INTEGER PRIMARY KEY, n INT, state TEXT);
CREATE TABLE journal(what TEXT);

CREATE TRIGGER IF NOT EXISTS stock_update
    AFTER UPDATE OF n ON stock
    FOR EACH ROW
    WHEN new.n <> old.n
BEGIN
    -- the end;
    UPDATE stock
       SET state = CASE
                       WHEN new.n = 0 THEN 'gone; end'
                       ELSE 'there'
                   END
     WHERE id = new.id;

    INSERT INTO journal VALUES('from ' || old.n || ' to ' || new.n);
    SELECT CASE WHEN new.n < 0 THEN RAISE(ABORT, 'less than nothing; no') END;
END;

INSERT INTO stock VALUES(1, 5, ''), (2, 5, '');
UPDATE stock SET n = 0 WHERE id = 1;

-- A goose file as it is: both ways are in it, as comments only the tool understands; up and down run.
-- +goose Up
-- +goose StatementBegin
CREATE TABLE feed(id INTEGER PRIMARY KEY, url TEXT NOT NULL);
CREATE TRIGGER feed_lower AFTER INSERT ON feed BEGIN
    UPDATE feed SET url = lower(url) WHERE id = new.id;
END;
-- +goose StatementEnd
INSERT INTO feed(url) VALUES ('HTTPS://EXAMPLE.ORG/');
-- +goose Down
DROP TRIGGER feed_lower;
ALTER TABLE feed RENAME COLUMN url TO address;

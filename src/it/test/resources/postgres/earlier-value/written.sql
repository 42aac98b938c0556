-- The driver and server of 770c1ad6 ran this with compatibility=postgresql. stored.sql is that server's dump. Never renew it.
CREATE TYPE size AS ENUM ('small', 'medium', 'large');
CREATE SEQUENCE voucher_no START 100 INCREMENT 10;
CREATE TABLE Customer(
    ID serial PRIMARY KEY,
    Email varchar(40) NOT NULL,
    Token uuid DEFAULT gen_random_uuid(),
    tags text[],
    profile jsonb,
    active boolean NOT NULL DEFAULT true,
    joined timestamptz DEFAULT now()
);
CREATE TABLE purchase(
    id bigserial PRIMARY KEY,
    customer_id int NOT NULL REFERENCES Customer ON DELETE CASCADE,
    receipt serial,
    voucher bigint DEFAULT nextval('voucher_no'),
    size size,
    price numeric(9, 2) NOT NULL CHECK (price >= 0),
    quantity int NOT NULL DEFAULT 1,
    total numeric(11, 2) GENERATED ALWAYS AS (price * quantity) STORED,
    due date
);
CREATE UNIQUE INDEX customer_email ON Customer(lower(Email)) WHERE active;
CREATE INDEX customer_city ON Customer((profile ->> 'city'));
CREATE INDEX purchase_unit ON purchase((price / quantity));
CREATE INDEX purchase_due ON purchase(due) WHERE size = 'large';
CREATE VIEW spending AS
    SELECT c.ID, c.Email, sum(p.total) AS Spent, count(p.id) AS purchases, max(p.due) AS last_due, c.profile ->> 'city' AS city
    FROM Customer c LEFT JOIN purchase p ON p.customer_id = c.ID GROUP BY c.ID;
CREATE VIEW first_size AS SELECT size, price / (quantity - 1) AS share FROM purchase ORDER BY size LIMIT 1;
INSERT INTO Customer(Email, Token, tags, profile, joined) VALUES
    ('Ann@example.org', '5f0c1b1e-7a52-4c55-9d3e-0a1b2c3d4e5f', ARRAY['new', 'local'], '{"city": "Graz",  "age": 41}', '2026-03-01 10:00:00+02'),
    ('bo@example.org', NULL, NULL, NULL, '2026-04-01 00:00:00');
INSERT INTO purchase(customer_id, size, price, quantity, due) VALUES
    (1, 'large', 19.99, 3, '2026-05-01'), (1, 'small', 0.10, 2, NULL), (2, NULL, 5, 1, '2026-05-03');

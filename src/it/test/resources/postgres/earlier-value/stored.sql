PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE "voucher_no" /* in schema default */ (next_val BIGINT, increment_by BIGINT DEFAULT 1, start_with BIGINT DEFAULT 1, max_value BIGINT CONSTRAINT "the sequence's MAXVALUE" CHECK (next_val - increment_by <= max_value), is_owned BOOLEAN DEFAULT FALSE);
INSERT INTO "voucher_no" VALUES(130,10,100,NULL,0);
CREATE TABLE "customer_id_seq" /* in schema default */ (next_val BIGINT, increment_by BIGINT DEFAULT 1, start_with BIGINT DEFAULT 1, max_value BIGINT CONSTRAINT "the sequence's MAXVALUE" CHECK (next_val - increment_by <= max_value), is_owned BOOLEAN DEFAULT FALSE);
INSERT INTO "customer_id_seq" VALUES(1,1,1,NULL,1);
CREATE TABLE "Customer" /* in schema default */ ("ID" INTEGER DEFAULT 'nextval(customer_id_seq)' NOT NULL CONSTRAINT "customer_pkey" PRIMARY KEY AUTOINCREMENT, "Email" VARCHAR(40) CONSTRAINT "Email fits VARCHAR(40)" CHECK (length(rtrim("Email")) <= 40) NOT NULL, "Token" UUID DEFAULT (uuid4()), "tags" JSON ARRAY TEXT CONSTRAINT "tags fits JSON ARRAY" CHECK (json_valid("tags") AND "tags" GLOB '[[]*'), "profile" TEXT CONSTRAINT "profile fits JSON" CHECK ("profile" IS NULL OR json_valid("profile")), "active" BOOLEAN CONSTRAINT "active fits BOOLEAN" CHECK ("active" IN (0, 1)) NOT NULL DEFAULT true, "joined" TIMESTAMP CONSTRAINT "joined fits TIMESTAMPTZ" CHECK ("joined" IS "joined") DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')));
INSERT INTO "Customer" VALUES(1,'Ann@example.org','5f0c1b1e-7a52-4c55-9d3e-0a1b2c3d4e5f','["new","local"]','{"city": "Graz",  "age": 41}',1,'2026-03-01 08:00:00.000');
INSERT INTO "Customer" VALUES(2,'bo@example.org',NULL,NULL,NULL,1,'2026-04-01 00:00:00.000');
CREATE TABLE "purchase_id_seq" /* in schema default */ (next_val BIGINT, increment_by BIGINT DEFAULT 1, start_with BIGINT DEFAULT 1, max_value BIGINT CONSTRAINT "the sequence's MAXVALUE" CHECK (next_val - increment_by <= max_value), is_owned BOOLEAN DEFAULT FALSE);
INSERT INTO "purchase_id_seq" VALUES(1,1,1,NULL,1);
CREATE TABLE "purchase_receipt_seq" /* in schema default */ (next_val BIGINT, increment_by BIGINT DEFAULT 1, start_with BIGINT DEFAULT 1, max_value BIGINT CONSTRAINT "the sequence's MAXVALUE" CHECK (next_val - increment_by <= max_value), is_owned BOOLEAN DEFAULT FALSE);
INSERT INTO "purchase_receipt_seq" VALUES(4,1,1,NULL,1);
CREATE TABLE "purchase" /* in schema default */ ("id" INTEGER DEFAULT 'nextval(purchase_id_seq)' NOT NULL CONSTRAINT "purchase_pkey" PRIMARY KEY AUTOINCREMENT, "customer_id" INTEGER CONSTRAINT "customer_id fits 32 BITS" CHECK ("customer_id" BETWEEN -2147483648 AND 2147483647) NOT NULL CONSTRAINT "purchase_customer_id_fkey" REFERENCES Customer ON DELETE CASCADE, "receipt" INTEGER DEFAULT 'nextval(purchase_receipt_seq)' NOT NULL, "voucher" BIGINT DEFAULT 'nextval(voucher_no)', "size" TEXT CONSTRAINT "size fits ENUM size" CHECK ("size" IN ('small', 'medium', 'large')), "price" NUMERIC(9, 2) CONSTRAINT "price fits NUMERIC(9, 2)" CHECK ("price" > -1e7 AND "price" < 1e7) NOT NULL CONSTRAINT "purchase_price_check" CHECK (price >= 0), "quantity" INTEGER CONSTRAINT "quantity fits 32 BITS" CHECK ("quantity" BETWEEN -2147483648 AND 2147483647) NOT NULL DEFAULT 1, "total" NUMERIC(11, 2) CONSTRAINT "total fits NUMERIC(11, 2)" CHECK ("total" > -1e9 AND "total" < 1e9) GENERATED ALWAYS AS ((case when ((CAST((price * quantity) AS NUMERIC))) between cast(-1e13 as real) and cast(1e13 as real) then round(cast(format('%.15g',round(((CAST((price * quantity) AS NUMERIC)))*1e2,6)) as numeric))/1e2 else (CAST((price * quantity) AS NUMERIC)) end)) STORED, "due" DATE);
INSERT INTO "purchase"("id","customer_id","receipt","voucher","size","price","quantity","due") VALUES(1,1,1,100,'large',19.99,3,'2026-05-01');
INSERT INTO "purchase"("id","customer_id","receipt","voucher","size","price","quantity","due") VALUES(2,1,2,110,'small',0.1,2,NULL);
INSERT INTO "purchase"("id","customer_id","receipt","voucher","size","price","quantity","due") VALUES(3,2,3,120,NULL,5,1,'2026-05-03');
DELETE FROM sqlite_sequence;
INSERT INTO "sqlite_sequence" VALUES('Customer',2);
INSERT INTO "sqlite_sequence" VALUES('purchase',3);
CREATE VIEW "size" /* in schema default */ (enum_label) AS VALUES ('small'), ('medium'), ('large');
CREATE TRIGGER "nextval(customer_id_seq) follows Customer" BEFORE UPDATE ON "customer_id_seq" WHEN old.next_val <= (SELECT seq FROM sqlite_sequence WHERE name = 'Customer') BEGIN
UPDATE "customer_id_seq" SET next_val = (SELECT seq FROM sqlite_sequence WHERE name = 'Customer') + increment_by; SELECT RAISE(IGNORE); END;
CREATE TRIGGER "nextval(customer_id_seq) leads Customer" AFTER UPDATE ON "customer_id_seq" BEGIN
UPDATE sqlite_sequence SET seq = new.next_val - 1 WHERE name = 'Customer'; END;
CREATE TRIGGER "nextval(purchase_id_seq) follows purchase" BEFORE UPDATE ON "purchase_id_seq" WHEN old.next_val <= (SELECT seq FROM sqlite_sequence WHERE name = 'purchase') BEGIN
UPDATE "purchase_id_seq" SET next_val = (SELECT seq FROM sqlite_sequence WHERE name = 'purchase') + increment_by; SELECT RAISE(IGNORE); END;
CREATE TRIGGER "nextval(purchase_id_seq) leads purchase" AFTER UPDATE ON "purchase_id_seq" BEGIN
UPDATE sqlite_sequence SET seq = new.next_val - 1 WHERE name = 'purchase'; END;
CREATE TRIGGER "nextval(purchase_receipt_seq) fills purchase.receipt" AFTER INSERT ON "purchase" WHEN new."receipt" = 'nextval(purchase_receipt_seq)' COLLATE NOCASE BEGIN
UPDATE "purchase_receipt_seq" SET next_val = next_val;
UPDATE "purchase_receipt_seq" SET next_val = next_val + increment_by;
UPDATE "purchase" SET "receipt" = (SELECT next_val - increment_by FROM "purchase_receipt_seq") WHERE rowid = new.rowid; END;
CREATE TRIGGER "nextval(voucher_no) fills purchase.voucher" AFTER INSERT ON "purchase" WHEN new."voucher" = 'nextval(voucher_no)' COLLATE NOCASE BEGIN
UPDATE "voucher_no" SET next_val = next_val;
UPDATE "voucher_no" SET next_val = next_val + increment_by;
UPDATE "purchase" SET "voucher" = (SELECT next_val - increment_by FROM "voucher_no") WHERE rowid = new.rowid; END;
CREATE UNIQUE INDEX "customer_email" /* no constraint */ ON "Customer" (unicode_lower(Email)) WHERE active;
CREATE INDEX "customer_city" /* no constraint */ ON "Customer" ((profile ->> 'city'));
CREATE INDEX "purchase_unit" /* no constraint */ ON "purchase" ((price * 1.0 / quantity));
CREATE INDEX "purchase_due" /* no constraint */ ON "purchase" (due) WHERE size = 'large';
CREATE VIEW "spending" /* in schema default */  AS SELECT c.ID, c.Email, sum(p.total) AS Spent, count(p.id) AS purchases, max(p.due) AS last_due, c.profile ->> 'city' AS city
    FROM Customer c LEFT JOIN purchase p ON p.customer_id = c.ID GROUP BY c.ID;
CREATE VIEW "first_size" /* in schema default */  AS SELECT size, price * 1.0 / (quantity - 1) AS share FROM purchase ORDER BY size LIMIT 1;
COMMIT;

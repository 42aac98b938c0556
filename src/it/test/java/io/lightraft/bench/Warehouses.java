package io.lightraft.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The five transactions of TPC-C in its proportions, on two small warehouses. Each terminal has its own districts. It is
 * not TPC-C: rows are narrow, keys are uniformly distributed, and there is no think time.
 */
final class Warehouses {

    static final int TERMINALS = 8;

    private static final int WAREHOUSES = 2;
    private static final int TERMINALS_EACH = TERMINALS / WAREHOUSES;
    private static final int DISTRICTS_EACH = 10;
    private static final int BUYERS_EACH = 300;
    private static final int ITEMS = 10_000;

    private Warehouses() {}

    static void create(AppSession db) throws SQLException {
        db.update("CREATE TABLE warehouse(id INTEGER PRIMARY KEY, tax INTEGER DEFAULT 7, paid BIGINT DEFAULT 0)");
        db.update("CREATE TABLE district(id INTEGER PRIMARY KEY, tax INTEGER DEFAULT 3, paid BIGINT DEFAULT 0,"
                + " last_order BIGINT DEFAULT 0)");
        db.update("CREATE TABLE buyer(id INTEGER PRIMARY KEY, discount INTEGER DEFAULT 2, debt BIGINT DEFAULT 0)");
        db.update("CREATE TABLE item(id INTEGER PRIMARY KEY, price BIGINT DEFAULT 25)");
        db.update("CREATE TABLE stock(id INTEGER PRIMARY KEY, quantity BIGINT DEFAULT 50, sold BIGINT DEFAULT 0)");
        db.update("CREATE TABLE payment(buyer BIGINT, amount BIGINT, made TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
        db.update("CREATE TABLE orders(district BIGINT, id BIGINT, buyer BIGINT, carrier INTEGER,"
                + " PRIMARY KEY(district, id))");
        db.update("CREATE INDEX orders_buyer ON orders(buyer, id)");
        db.update("CREATE TABLE new_order(district BIGINT, id BIGINT, PRIMARY KEY(district, id))");
        db.update("CREATE TABLE order_line(district BIGINT, id BIGINT, stock BIGINT, quantity BIGINT, amount BIGINT,"
                + " delivered TIMESTAMP, PRIMARY KEY(district, id, stock))");
        db.fill("warehouse", WAREHOUSES);
        db.fill("district", WAREHOUSES * DISTRICTS_EACH);
        db.fill("buyer", WAREHOUSES * DISTRICTS_EACH * BUYERS_EACH);
        db.fill("item", ITEMS);
        db.fill("stock", WAREHOUSES * ITEMS);
    }

    static void check(AppSession db) throws SQLException {
        db.checkEqual("SELECT sum(amount) FROM payment", "SELECT sum(paid) FROM warehouse");
        db.checkEqual("SELECT sum(amount) FROM payment", "SELECT sum(paid) FROM district");
        db.checkEqual("SELECT count(*) FROM orders", "SELECT sum(last_order) FROM district");
        db.checkEqual("SELECT count(*) FROM new_order", "SELECT count(*) FROM orders WHERE carrier IS NULL");
        db.checkEqual("SELECT sum(quantity) FROM order_line", "SELECT sum(sold) FROM stock");
        db.checkEqual(
                "SELECT sum(amount) FROM order_line WHERE delivered IS NOT NULL",
                "SELECT sum(debt) + (SELECT sum(paid) FROM warehouse) FROM buyer");
    }

    static void mix(AppSession db, SplittableRandom random) throws SQLException {
        int warehouse = db.number / TERMINALS_EACH;
        int place = db.number % TERMINALS_EACH;
        int district = warehouse * DISTRICTS_EACH
                + random.nextInt(
                        place * DISTRICTS_EACH / TERMINALS_EACH, (place + 1) * DISTRICTS_EACH / TERMINALS_EACH);
        int buyer = district * BUYERS_EACH + random.nextInt(BUYERS_EACH);
        int percent = random.nextInt(100);
        if (percent < 45) {
            newOrder(db, warehouse, district, buyer, random);
        } else if (percent < 88) {
            payment(db, warehouse, district, buyer, random.nextInt(1, 5_000));
        } else if (percent < 92) {
            orderStatus(db, district, buyer);
        } else if (percent < 96) {
            delivery(db, warehouse, random.nextInt(10));
        } else {
            stockLevel(db, district, random.nextInt(10, 21));
        }
    }

    private static void newOrder(AppSession db, int warehouse, int district, int buyer, SplittableRandom random)
            throws SQLException {
        db.select("SELECT discount FROM buyer WHERE id = ?", buyer);
        db.select("SELECT tax FROM warehouse WHERE id = ?", warehouse);
        long order = db.selectToUpdate("SELECT last_order FROM district WHERE id = ?", district) + 1;
        db.update("UPDATE district SET last_order = ? WHERE id = ?", order, district);
        db.update("INSERT INTO orders(district, id, buyer) VALUES(?, ?, ?)", district, order, buyer);
        db.update("INSERT INTO new_order VALUES(?, ?)", district, order);
        List<Object[]> stocks = new ArrayList<>();
        List<Object[]> lines = new ArrayList<>();
        for (int item : Shop.ascending(random, random.nextInt(5, 16), ITEMS)) {
            int stock = warehouse * ITEMS + item;
            int quantity = random.nextInt(1, 11);
            long amount = quantity * db.select("SELECT price FROM item WHERE id = ?", item);
            long left = db.selectToUpdate("SELECT quantity FROM stock WHERE id = ?", stock) - quantity;
            long restocked = left < 10 ? left + 91 : left;
            stocks.add(new Object[] {restocked, quantity, stock});
            lines.add(new Object[] {district, order, stock, quantity, amount});
        }
        db.batch("INSERT INTO order_line VALUES(?, ?, ?, ?, ?, NULL)", lines);
        db.batch("UPDATE stock SET quantity = ?, sold = sold + ? WHERE id = ?", stocks);
    }

    private static void payment(AppSession db, int warehouse, int district, int buyer, int amount) throws SQLException {
        db.update("UPDATE warehouse SET paid = paid + ? WHERE id = ?", amount, warehouse);
        db.select("SELECT tax FROM warehouse WHERE id = ?", warehouse);
        db.update("UPDATE district SET paid = paid + ? WHERE id = ?", amount, district);
        db.select("SELECT tax FROM district WHERE id = ?", district);
        long debt = db.selectToUpdate("SELECT debt FROM buyer WHERE id = ?", buyer);
        db.update("UPDATE buyer SET debt = ? WHERE id = ?", debt - amount, buyer);
        db.update("INSERT INTO payment(buyer, amount) VALUES(?, ?)", buyer, amount);
    }

    private static void orderStatus(AppSession db, int district, int buyer) throws SQLException {
        db.select("SELECT debt FROM buyer WHERE id = ?", buyer);
        long order = db.select("SELECT max(id) FROM orders WHERE buyer = ?", buyer);
        db.select("SELECT stock, amount, delivered FROM order_line WHERE district = ? AND id = ?", district, order);
    }

    private static void delivery(AppSession db, int warehouse, int carrier) throws SQLException {
        String ofOrder = " WHERE district = ? AND id = ?";
        for (int district = warehouse * DISTRICTS_EACH; district < (warehouse + 1) * DISTRICTS_EACH; district++) {
            long order = db.select("SELECT min(id) FROM new_order WHERE district = ?", district);
            // In PostgreSQL another delivery may have taken the order since the read.
            if (order > 0 && db.update("DELETE FROM new_order" + ofOrder, district, order) == 1) {
                long buyer = db.select("SELECT buyer FROM orders" + ofOrder, district, order);
                db.update("UPDATE orders SET carrier = ?" + ofOrder, carrier, district, order);
                db.update("UPDATE order_line SET delivered = CURRENT_TIMESTAMP" + ofOrder, district, order);
                long amount = db.select("SELECT sum(amount) FROM order_line" + ofOrder, district, order);
                db.update("UPDATE buyer SET debt = debt + ? WHERE id = ?", amount, buyer);
            }
        }
    }

    private static void stockLevel(AppSession db, int district, int threshold) throws SQLException {
        long last = db.select("SELECT last_order FROM district WHERE id = ?", district);
        db.select(
                "SELECT count(DISTINCT s.id) FROM order_line l JOIN stock s ON s.id = l.stock"
                        + " WHERE l.district = ? AND l.id > ? AND s.quantity < ?",
                district,
                last - 20,
                threshold);
    }
}

package io.lightraft.jdbc.postgres;

import static org.jooq.impl.DSL.any;
import static org.jooq.impl.DSL.arrayAgg;
import static org.jooq.impl.DSL.avg;
import static org.jooq.impl.DSL.boolOr;
import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.excluded;
import static org.jooq.impl.DSL.exists;
import static org.jooq.impl.DSL.extract;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.greatest;
import static org.jooq.impl.DSL.hour;
import static org.jooq.impl.DSL.inline;
import static org.jooq.impl.DSL.jsonbGetAttributeAsText;
import static org.jooq.impl.DSL.jsonbObject;
import static org.jooq.impl.DSL.key;
import static org.jooq.impl.DSL.lag;
import static org.jooq.impl.DSL.listAgg;
import static org.jooq.impl.DSL.localDateAdd;
import static org.jooq.impl.DSL.localDateDiff;
import static org.jooq.impl.DSL.localDateTimeAdd;
import static org.jooq.impl.DSL.lpad;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.multisetAgg;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.position;
import static org.jooq.impl.DSL.rank;
import static org.jooq.impl.DSL.right;
import static org.jooq.impl.DSL.round;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.selectOne;
import static org.jooq.impl.DSL.sequence;
import static org.jooq.impl.DSL.substring;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.table;
import static org.jooq.impl.DSL.trunc;
import static org.jooq.impl.DSL.upper;
import static org.jooq.impl.DSL.using;
import static org.jooq.impl.DSL.val;
import static org.jooq.impl.DSL.when;
import static org.jooq.impl.DSL.year;

import io.lightraft.jdbc.OneNode;
import io.lightraft.load.source.SourceServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;
import org.jooq.DSLContext;
import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Query;
import org.jooq.ResultQuery;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs what jOOQ writes in its dialect for PostgreSQL on that database and on ours. */
@Tag("thorough")
class JooqAsOnPostgresTests {

    private static final Table<?> ITEM = table(name("item"));
    private static final Field<Long> ID = field(name("item", "id"), SQLDataType.BIGINT.generatedByDefaultAsIdentity());
    private static final Field<String> NAME = field(name("item", "name"), SQLDataType.VARCHAR(20));
    private static final Field<BigDecimal> PRICE = field(name("item", "price"), SQLDataType.NUMERIC(10, 2));
    private static final Field<Boolean> SOLD = field(name("item", "sold"), SQLDataType.BOOLEAN);
    private static final Field<LocalDate> DUE = field(name("item", "due"), SQLDataType.LOCALDATE);
    private static final Field<LocalDateTime> SEEN = field(name("item", "seen"), SQLDataType.LOCALDATETIME);
    private static final Field<OffsetDateTime> SENT = field(name("item", "sent"), SQLDataType.OFFSETDATETIME);
    private static final Field<UUID> TOKEN = field(name("item", "token"), SQLDataType.UUID);
    private static final Field<JSONB> DOC = field(name("item", "doc"), SQLDataType.JSONB);
    private static final Field<byte[]> BYTES = field(name("item", "bytes"), SQLDataType.BLOB);
    private static final Field<Integer[]> SIZES = field(name("item", "sizes"), SQLDataType.INTEGER.array());
    private static final List<Field<?>> VALUES = List.of(NAME, PRICE, SOLD, DUE, SEEN, SENT, TOKEN, DOC, BYTES, SIZES);

    private static final LocalDateTime NOON = LocalDateTime.of(2026, 7, 1, 12, 0, 0, 123_000_000);

    private static List<Object> row(int n) {
        return List.of(
                "tea " + n,
                new BigDecimal(n + ".10"),
                n % 2 == 0,
                NOON.toLocalDate().plusDays(n),
                NOON.plusHours(n),
                OffsetDateTime.parse("2026-07-01T10:00+05:00").plusDays(n),
                new UUID(n, n),
                JSONB.valueOf("{\"n\": " + n + "}"),
                new byte[] {(byte) n},
                new Integer[] {n, 7});
    }

    private static Function<DSLContext, Query> selecting(Field<?>... values) {
        return db -> db.select(values).from(ITEM).orderBy(ID);
    }

    private static final List<Function<DSLContext, Query>> STEPS = List.of(
            db -> db.createTable(ITEM).column(ID).columns(VALUES).primaryKey(ID),
            db -> db.createUniqueIndex("item_name").on(ITEM, NAME),
            db -> db.insertInto(ITEM, VALUES).values(row(1)).returningResult(ID),
            db -> db.insertInto(ITEM, VALUES).values(row(2)).values(row(3)).returningResult(ID, SEEN),
            db -> db.insertInto(ITEM, VALUES)
                    .values(row(4).stream()
                            .map(value -> value instanceof byte[] ? val(value) : inline(value))
                            .toList()),
            db -> db.select(VALUES).from(ITEM).orderBy(ID),
            db -> db.selectFrom(ITEM).orderBy(ID),
            db -> db.insertInto(ITEM, VALUES)
                    .values(row(1))
                    .onConflict(NAME)
                    .doUpdate()
                    .set(PRICE, PRICE.plus(excluded(PRICE))),
            db -> db.insertInto(ITEM, VALUES).values(row(2)).onDuplicateKeyIgnore(),
            db -> db.update(ITEM)
                    .set(PRICE, PRICE.times(new BigDecimal("1.19")))
                    .where(SOLD.isFalse())
                    .and(ID.eq(3L))
                    .returningResult(PRICE),
            db -> db.select(ID)
                    .from(ITEM)
                    .where(TOKEN.in(new UUID(1, 1), new UUID(2, 2)))
                    .orderBy(ID)
                    .forUpdate()
                    .skipLocked(),
            db -> db.select(ID)
                    .from(ITEM)
                    .where(SEEN.gt(NOON.plusHours(2)))
                    .or(DUE.eq(LocalDate.of(2026, 7, 2)))
                    .orderBy(ID),
            db -> db.select(ID)
                    .from(ITEM)
                    .where(SENT.le(OffsetDateTime.parse("2026-07-03T05:00Z")))
                    .orderBy(ID),
            db -> db.select(ID)
                    .from(ITEM)
                    .where(NAME.containsIgnoreCase("EA 2"))
                    .or(NAME.startsWith("tea 3"))
                    .orderBy(ID),
            db -> db.select(ID)
                    .from(ITEM)
                    .where(ID.eq(any(1L, 4L)))
                    .orderBy(ID.desc().nullsLast()),
            db -> db.select(ID).from(ITEM).orderBy(SOLD, ID).seek(false, 1L).limit(2),
            db -> db.select(ID).from(ITEM).orderBy(ID).limit(2).offset(1),
            db -> db.select(ID).distinctOn(SOLD).from(ITEM).orderBy(SOLD, ID.desc()),
            db -> db.select(
                            SOLD,
                            count(),
                            sum(PRICE),
                            round(avg(PRICE), inline(2)),
                            max(SEEN),
                            count().filterWhere(ID.gt(2L)))
                    .from(ITEM)
                    .groupBy(SOLD)
                    .orderBy(SOLD),
            db -> db.select(
                            listAgg(NAME, ", ").withinGroupOrderBy(ID),
                            arrayAgg(ID).orderBy(ID),
                            boolOr(SOLD))
                    .from(ITEM),
            db -> db.select(exists(selectOne().from(ITEM).where(SOLD))),
            db -> db.select(multiset(
                    select(ID, NAME, PRICE, SOLD, DUE, SEEN, TOKEN).from(ITEM).where(ID.eq(1L)))),
            db -> db.select(multisetAgg(ID, SENT).orderBy(ID)).from(ITEM),
            selecting(rank().over().orderBy(PRICE), lag(NAME).over().orderBy(ID)),
            selecting(
                    upper(NAME),
                    NAME.concat("!"),
                    right(NAME, 1),
                    substring(NAME, 2, 2),
                    lpad(NAME, 7, '*'),
                    position(NAME, "a")),
            selecting(
                    year(DUE), hour(SEEN), extract(DUE, DatePart.DAY_OF_WEEK), localDateDiff(DUE, NOON.toLocalDate())),
            selecting(localDateAdd(DUE, 3), localDateTimeAdd(SEEN, 2, DatePart.MONTH), trunc(SEEN, DatePart.DAY)),
            selecting(
                    PRICE.cast(SQLDataType.INTEGER),
                    ID.cast(String.class),
                    when(SOLD, "yes").otherwise("no"),
                    greatest(ID, val(2L))),
            selecting(jsonbGetAttributeAsText(DOC, "n"), jsonbObject(key("id").value(ID))),
            db -> db.createSequence("ticket").startWith(10),
            db -> db.select(sequence(name("ticket")).nextval()),
            db -> db.alterTable(ITEM)
                    .addColumn("note", SQLDataType.VARCHAR(5).notNull().defaultValue("")),
            db -> db.deleteFrom(ITEM).where(PRICE.gt(new BigDecimal("4"))).returningResult(NAME),
            db -> db.truncate(ITEM).restartIdentity());

    @Test
    void everyQueryHasTheSameResult(@TempDir Path directory) throws Exception {
        SourceServer server = SourceServer.postgres(directory);
        try (OneNode node = OneNode.shared();
                Connection postgres = DriverManager.getConnection(server.newDatabase());
                Connection lightraft = node.connect("?compatibility=postgresql-15")) {
            SoftAssertions softly = new SoftAssertions();
            for (Function<DSLContext, Query> step : STEPS) {
                Query theirs = step.apply(using(postgres, SQLDialect.POSTGRES));
                String expected = result(theirs);
                String actual;
                try {
                    actual = result(step.apply(using(lightraft, SQLDialect.POSTGRES)));
                } catch (DataAccessException e) {
                    actual = e.getMessage() + e.getCause();
                }
                softly.assertThat(actual).as(theirs.getSQL()).isEqualTo(expected);
            }
            softly.assertAll();
        } finally {
            server.stop();
        }
    }

    private static String result(Query query) {
        return query instanceof ResultQuery<?> rows ? rows.fetch().formatCSV(false) : query.execute() + " rows";
    }
}

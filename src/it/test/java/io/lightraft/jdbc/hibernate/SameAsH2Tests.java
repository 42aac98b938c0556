package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.h2.util.DateTimeUtils;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.query.Query;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same HQL on H2 and on Lightraft. In a query, {@code «a|b»} stands for one query with each choice. */
@Tag("thorough")
@Isolated("changes the default time zone")
@ParameterizedClass
@ValueSource(strings = {"", "?compatibility=postgresql-15"})
class SameAsH2Tests {

    private static final Pattern CHOICE = Pattern.compile("«([^«»]*)»");
    private static final Map<String, Object> PARAMETERS = Map.of(
            "money",
            new BigDecimal("7.25"),
            "day",
            LocalDate.of(2026, 1, 31),
            "time",
            LocalDateTime.of(2026, 3, 15, 10, 0),
            "instant",
            Instant.parse("2026-03-15T10:00:00Z"),
            "count",
            3,
            "text",
            "éMILE%");

    private static final TimeZone ORIGINAL_ZONE = TimeZone.getDefault();
    private static OneNode node;
    private static SessionFactory lightraft;
    private static SessionFactory h2;

    @Parameter
    String properties;

    @BeforeParameterizedClassInvocation
    static void start(String properties) throws Exception {
        node = OneNode.shared();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kolkata"));
        lightraft = open(
                new Configuration().setProperty("hibernate.type.java_time_use_direct_jdbc", "true"),
                node.url + properties);
        h2 = open(new Configuration(), "jdbc:h2:mem:company;TIME ZONE=Asia/Kolkata");
    }

    private static SessionFactory open(Configuration configuration, String url) {
        Company.ENTITIES.forEach(configuration::addAnnotatedClass);
        SessionFactory db = configuration
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
                .buildSessionFactory();
        db.inTransaction(Company::fill);
        return db;
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() {
        TimeZone.setDefault(ORIGINAL_ZONE);
        DateTimeUtils.resetCalendar(); // H2 has cached the other zone
        h2.close();
        lightraft.close();
        node.close();
    }

    @Test
    void attributes() {
        values(Company.ATTRIBUTES);
    }

    @Test
    void partsOfDates() {
        values("""
                «year|quarter|month|day»(«p.d|p.t»)
                «hour|minute»(«p.t|p.clock»)
                extract(«day of week|day of month|day of year|week|week of month|week of year» from «p.d|p.t»)
                extract(«second|date» from p.t)
                extract(time from trunc(p.t, second))
                extract(epoch from trunc(p.i, second))
                cast(«p.t|p.d» as «LocalDate|LocalDateTime»)
                «cast('2026-03-15 10:11:12' as LocalDateTime)|cast('2026-03-15' as LocalDate)»
                cast(p.d as String)
                trunc(p.t, «year|month|day|hour|minute|second»)
                format(p.t as '«yyyy-MM-dd HH:mm:ss.SSS|d.M.yy|EEE, MMMM d|hh:mm a|yyyy''T''HH|EEEE MMM»')
                """);
        conditions("""
                «year(p.d) = 2026|month(p.t) = :count|day(p.d) in (15, 31)|hour(p.t) between 9 and 12»
                cast(p.t as LocalDate) «=|<» «p.d|:day»
                """);
    }

    @Test
    void dateArithmetic() {
        values("""
                «p.d|p.t» «+|-» «1|13|:count|p.n» «year|quarter|month|week|day»
                p.t «+|-» «1|100|:count» «hour|minute|second»
                p.t «+|-» «1000000|100000000» nanosecond
                p.clock + 1 «second|minute|hour»
                «p.i|p.t» + 1 day - 2 hour
                (:time - p.t) by «year|quarter|month|day»
                (p.d - :day) by «year|month|day»
                (p.t + 50 hour - p.t) by «hour|minute|second»
                p.t - :time
                p.d - :day
                p.shift by minute
                """);
        if (properties.isEmpty()) { // under postgresql-15, an interval has milliseconds
            values("p.t «+|-» «1|100|:count» nanosecond");
        }
        conditions("""
                p.t «+ 1 day - 24 hour|+ 1500000 nanosecond - 1500000 nanosecond» = p.t
                p.t + 43 day + 10 hour = :time
                """);
    }

    /** Hibernate's SQL for these fails on H2. */
    @Test
    void durationAttributesAndNegativeLiterals() {
        assertThat(answer(lightraft, "select p.t + p.shift, p.t - 2 * p.shift, p.n - -2 from Person p where p.id = 3"))
                .isEqualTo("[[2026-01-31T03:00, 2026-01-30T18:00, 7]]");
    }

    @Test
    void comparisonsOfDates() {
        conditions("""
                «p.d|p.t» «=|<|>=» «{d '2026-01-31'}|date 2026-01-31|datetime 2026-03-15 10:00:00|{ts '2026-01-31 00:00:00'}»
                p.t «=|>|<=» «p.d|:time»
                p.d between «date 2026-01-31|p.t» and «date 2026-03-15|p.t»
                «p.d|p.t» «in|not in» (datetime 2026-01-31 00:00:00, «date 2026-03-15|datetime 2024-12-30 00:00:01»)
                p.t in (p.d, :time)
                p.clock «=|>» time 10:00:00
                p.i «=|<» :instant
                «p.t|p.d» > «current_timestamp|current_date|local datetime|local date» - «100 year|1 second»
                p.i < instant
                """);
        LocalDateTime before = LocalDateTime.now(TimeZone.getDefault().toZoneId());
        conditions("local datetime between datetime %s and datetime %s"
                .formatted(
                        before.minusMinutes(1).withNano(0).withSecond(1),
                        before.plusMinutes(9).withNano(0).withSecond(1))
                .replace('T', ' '));
    }

    @Test
    void numbers() {
        values("""
                «p.n|p.pay|p.ratio» «+|-|*|/» «4|0.5|:count|p.id»
                p.pay «+|*» :money
                «mod(p.n, 4)|p.n % 4|power(p.n, 2)|sqrt(p.id)|exp(p.ratio)|ln(p.id)|log10(p.id)|log(2, p.id)|pi»
                «abs|sign|floor|ceiling|trunc»(«p.pay|p.ratio|p.n»)
                round(«p.pay|p.ratio + 0.1|p.n»)
                «round|trunc»(p.pay, «1|-1»)
                «least|greatest»(p.id, 3, :count)
                «bitand|bitor|bitxor»(p.id, 6)
                cast(p.n as «String|Double|BigDecimal|Long|Boolean»)
                cast(«'true'|'N'» as Boolean)
                cast('12' as Integer) + 1
                cast(p.active as Integer)
                """);
        conditions("""
                «p.pay|p.pay * 1|abs(p.pay)|coalesce(p.pay, 0)» «=|<|>=» :money
                :money «=|<» «p.pay|p.pay + 0»
                p.pay - 1 «between :money and 100|in (:money, 9)»
                p.pay = case when p.n < 0 then :money else p.pay * 0 end
                p.pay / 4 = 2.5
                """);
    }

    @Test
    void texts() {
        values("""
                «upper|lower|length|trim|ltrim|rtrim|bit_length»(p.name)
                «left|right|repeat|substring»(p.name, «1|2|20»)
                «left|right»(p.name, 0)
                «lpad|rpad»(p.name, «2|8»«|, '*'»)
                pad(p.name with 6 «leading|trailing» '.')
                locate(«'n'|'н'|'x'», p.name«|, 3|, 4»)
                position('a' in p.name)
                trim(«leading|trailing|both» 'n' from p.name)
                «concat(p.name, '-', p.id)|replace(p.name, 'n', 'nn')|substring(p.name from 2 for 2)|str(p.n)»
                overlay(coalesce(p.name, '') placing 'xy' from 1«| for 1»)
                «coalesce(p.name, 'none')|nullif(p.name, 'Ann')|case p.rest when MONDAY then 1 else 0 end|type(p)»
                """);
        conditions("""
                «upper(p.name) like upper(:text)|lower(p.name) = lower('ЖАННА')|p.name ilike :text»
                p.name «like|not like» «'%\\_%' escape '\\'|'Ж_нна'»
                """);
    }

    @Test
    void predicates() {
        conditions("""
                p.n «=|<>|<|>=» «all|any» (select q.n from Person q where «q.id < 3|q.id > 5|q.id = 2|q.id < 0»)
                not (p.n «=|<>|<|>=» «all|any» (select q.n from Person q where «q.id < 3|q.id > 5|q.id < 0»))
                p.n «is|is not» distinct from «5|null»
                (p.home.city, p.home.zip) «= ('city 0', 0)|> ('city 0', 1)|in (('city 0', 0), ('city 1', 1))»
                (p.n, p.id) «in|= any» (select q.n, q.id from Manager q)
                p.home = (select q.home from Person q where q.id = 1)
                p.active «= true|is true|is not false|is null|»
                «p.tags is empty|size(p.tags) > 1|'b' member of p.tags|type(p) = Manager»
                exists (from Person q where q.team = p.team and q.n > p.n)
                p.id in (select q.id from Person q order by q.id limit 2 offset 1)
                """);
    }

    @Test
    void queries() {
        compare("%s", """
                select «sum|avg|min|max|count»(«|distinct »«p.n|p.pay|p.ratio») from Person p
                select «var_pop|var_samp|stddev_pop|stddev_samp»(p.ratio) from Person p
                select «min|max»(«p.d|p.t|p.i|p.name»), «every|any»(p.n > 0) from Person p
                select count(distinct (p.home.city, p.active)), count(*) filter (where p.n > 0) from Person p
                select listagg(p.name, ';') within group (order by p.id desc) from Person p
                select year(p.d), count(*) from Person p where p.d is not null group by year(p.d) order by 1
                select p.team.id from Person p group by p.team.id having sum(p.pay) > :money order by 1
                select p.team.id from Person p group by p.team.id having count(*) >= all (select count(*) from Person q group by q.team.id) order by 1
                select s.total from (select sum(p.pay) as total from Person p group by p.id) s where s.total = :money
                select p.id from Person p order by p.n «asc|desc» «nulls first|nulls last»
                select p.id from Person p order by p.id «limit 2|offset 5|limit 2 offset 1»
                select p.active from Person p order by p.active nulls first fetch first 2 rows with ties
                select t.id, p.id from Team t «|left|right» join t.members p order by 1 nulls first, 2 nulls first
                select t.id, size(t.members), (select max(p.n) from t.members p) from Team t order by 1
                select p.id, treat(p as Manager).bonus from Person p where type(p) = Manager order by 1
                select p.id, «row_number()|rank()|sum(p.pay)|lag(p.t)» over (partition by p.team.id order by p.id) from Person p order by 1
                select u.id from (select p.id as id from Person p «union|union all|intersect|except» select t.id as id from Team t) u order by 1
                select u.id from ((select p.id as id from Person p order by 1 limit 2) union all (select t.id as id from Team t order by 1 desc limit 1)) u order by 1
                select u.id from (select p.id as id from Person p except (select t.id as id from Team t union select m.id as id from Manager m)) u order by 1
                with r as (select 1 as k union all select r.k + 1 as k from r r where r.k < 4) select r.k from r r order by 1
                """);
    }

    @Test
    void nullSortsAndAFloatRoundsAsOnH2OrOnPostgres() {
        boolean isPostgres = !properties.isEmpty();

        assertThat(answer(lightraft, "select p.id from Person p order by p.n limit 1"))
                .isEqualTo(isPostgres ? "[1]" : "[7]");
        assertThat(answer(lightraft, "select round(p.ratio) from Person p where p.ratio = 0.5"))
                .isEqualTo(isPostgres ? "[0]" : "[1]");
    }

    @Test
    void updatesAndDeletes() {
        compare("%s", """
                update Person p set p.pay = p.pay + :money, p.t = p.t + 1 month, p.name = upper(p.name) where p.n > 0
                update Person p set p.pay = :money, p.d = date 2020-02-02 where p.team.name = 'team 1'
                update Manager m set m.bonus = 5, m.name = 'boss' where m.n < 0
                update Team t set t.name = (select max(p.name) from Person p where p.team = t)
                delete from «Manager|Person» p where p.n > 0
                delete from Team t where t.members is empty
                insert into Team(id, name) «values (8, 'a'), (9, 'b')|select p.id + 10, p.name from Person p»
                insert into Team(id, name) values (1, 'a') on conflict(id) do nothing
                insert into Team(id, name) values (1, 'a'), (7, 'b') on conflict(id) do update set name = excluded.name
                insert into Manager(name, bonus) select t.name, 1 from Team t where t.id = 1
                """);
    }

    private void values(String expressions) {
        compare("select %s from Person p order by p.id", expressions);
    }

    private void conditions(String conditions) {
        compare("select p.id from Person p where %s order by p.id", conditions);
    }

    private void compare(String template, String lines) {
        List<String> differences = new ArrayList<>();
        for (String hql : lines.lines()
                .map(template::formatted)
                .flatMap(SameAsH2Tests::expand)
                .toList()) {
            String expected = answer(h2, hql);
            String actual = answer(lightraft, hql);
            if (!actual.equals(expected) || actual.startsWith("failed")) {
                differences.add("\n" + hql + "\n  H2:        " + expected + "\n  Lightraft: " + actual);
            }
        }
        assertThat(String.join("", differences)).isEmpty();
    }

    private static Stream<String> expand(String hql) {
        Matcher choice = CHOICE.matcher(hql);
        return choice.find()
                ? Arrays.stream(choice.group(1).split("\\|", -1))
                        .flatMap(one -> expand(hql.substring(0, choice.start()) + one + hql.substring(choice.end())))
                : Stream.of(hql);
    }

    @SuppressWarnings("deprecation") // no other method takes any statement, with any result type
    private static String answer(SessionFactory db, String hql) {
        try (Session session = db.openSession()) {
            session.beginTransaction();
            try {
                Query<?> query = session.createQuery(hql);
                query.getParameters().forEach(p -> query.setParameter(p.getName(), PARAMETERS.get(p.getName())));
                if (hql.startsWith("select") || hql.startsWith("with")) {
                    return text(query.list());
                }
                return query.executeUpdate()
                        + text(session.createQuery("select p.name, p.pay, p.t, p.d from Person p order by p.id")
                                .list())
                        + text(session.createQuery("select id, name from Team order by id")
                                .list());
            } catch (RuntimeException e) {
                return "failed: " + e;
            } finally {
                session.getTransaction().rollback();
            }
        }
    }

    /** Numbers are compared to seven digits, whatever their scale. */
    private static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(SameAsH2Tests::text).toList().toString();
        } else if (value instanceof Object[] row) {
            return text(Arrays.asList(row));
        } else if (value instanceof BigDecimal || value instanceof Double || value instanceof Float) {
            return new BigDecimal(value.toString())
                    .round(MathContext.DECIMAL32)
                    .stripTrailingZeros()
                    .toPlainString();
        }
        return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    }
}

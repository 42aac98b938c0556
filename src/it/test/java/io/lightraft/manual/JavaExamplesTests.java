package io.lightraft.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.getField;

import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.spring.ChangeListenersAutoConfiguration;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/** Runs the manual's Java in a Spring application with the recommended URL, and checks what its page promises. */
@Tag("thorough")
class JavaExamplesTests {

    private static final String NO_TABLES = "SELECT 1";
    private static final String ORDERS = "CREATE TABLE orders(id INTEGER PRIMARY KEY, email TEXT, paid INTEGER)";
    private static final String PRODUCTS = """
            CREATE TABLE product(id INTEGER PRIMARY KEY, name TEXT, description TEXT);
            CREATE VIRTUAL TABLE product_search USING fts5(words);
            INSERT INTO product VALUES(1, 'apple', 'red'), (2, 'pear', NULL)""";

    @TempDir
    Path directory;

    static List<Example> examples() throws IOException {
        return Example.pages().stream()
                .flatMap(page -> Example.of(page).stream())
                .filter(example -> example.language().equals("java"))
                .toList();
    }

    /** This also covers an example that has no test of its own yet. */
    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleCompiles(Example example) {
        assertThatCode(() -> JavaExample.compile(example, directory)).doesNotThrowAnyException();
    }

    @Test
    void theFirstProgramStoresItsRow() throws Exception {
        run("CommandLineRunner stock", NO_TABLES, application -> {
            application.getBean(CommandLineRunner.class).run();

            assertThat(rows(application, "SELECT name || n FROM stock")).containsExactly("apple5");
        });
    }

    @Test
    void theControllerListsWhatWasAdded() throws Exception {
        String table = "CREATE TABLE fruit(id BIGSERIAL PRIMARY KEY, name TEXT NOT NULL UNIQUE)";
        run("class Fruits", "com.example.shop.Fruits", table, application -> {
            call(application, "add", "apple");

            assertThat(call(application, "all")).isEqualTo(List.of("apple"));
        });
    }

    @Test
    void theCacheForgetsOnlyTheProductThatChanged() throws Exception {
        run("class ProductCache", PRODUCTS, application -> {
            @SuppressWarnings("unchecked")
            Map<Long, String> names =
                    (Map<Long, String>) getField(application.getBean("Surroundings$ProductCache"), "names");

            // The reset at the start may still empty it once.
            await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
                names.putAll(Map.of(1L, "apple", 2L, "pear"));
                execute(application, "UPDATE product SET name = name || 's' WHERE id = 1");
                await().atMost(LocalCluster.TIMEOUT).until(() -> !names.containsKey(1L));
                assertThat(names).containsOnlyKeys(2L);
            });
        });
    }

    @Test
    void theOutboxSendsOneReceiptWhenAnOrderIsPaid() throws Exception {
        run("consumer = \"receipts\"", ORDERS + "; CREATE TABLE mail(address TEXT)", application -> {
            execute(application, "INSERT INTO orders VALUES(1, 'unpaid', 0), (2, 'paid later', 0)");
            execute(application, "UPDATE orders SET paid = 1 WHERE id = 2");
            execute(application, "UPDATE orders SET email = 'changed' WHERE id = 2");
            execute(application, "INSERT INTO orders VALUES(3, 'paid at once', 1)");

            awaitRows(application, "SELECT address FROM mail ORDER BY rowid", "paid later", "paid at once");
        });
    }

    @Test
    void theSearchIndexIsBuiltAndFollowsItsTable() throws Exception {
        String words = "SELECT words FROM product_search ORDER BY rowid";
        run("consumer = \"search\"", PRODUCTS, application -> {
            awaitRows(application, words, "apple red", "pear");

            execute(application, "UPDATE product SET description = 'green' WHERE id = 1");
            execute(application, "DELETE FROM product WHERE id = 2");
            execute(application, "INSERT INTO product VALUES(3, 'plum', 'blue')");

            awaitRows(application, words, "apple green", "plum blue");
        });
    }

    @Test
    void theReaderWithoutSpringAuditsAChange() throws Exception {
        run("feed.consumer(", ORDERS + "; CREATE TABLE audit(id INTEGER)", application -> {
            CompletableFuture<Void> reading =
                    CompletableFuture.runAsync(() -> call(application, "run"), task -> new Thread(task).start());

            // A new consumer reads from now on, so the first orders may come too early.
            await().atMost(LocalCluster.TIMEOUT).until(() -> {
                execute(application, "INSERT INTO orders(id) SELECT count(*) FROM orders");
                return reading.isDone();
            });

            assertThat(reading).isCompleted();
            assertThat(rows(application, "SELECT id FROM audit"))
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .isSubsetOf(rows(application, "SELECT id FROM orders"));
        });
    }

    @Test
    void theRetryLoopTransfersOnceDespiteConflicts() throws Exception {
        String accounts =
                "CREATE TABLE account(id INTEGER, cents INTEGER); INSERT INTO account VALUES(1, 100), (2, 100)";
        run("attempt == 5", accounts, application -> {
            call(application, "run");

            assertThat(rows(application, "SELECT cents FROM account ORDER BY id"))
                    .containsExactly("70", "130");
        });
    }

    @Test
    void theNestedTransactionSurvivesARollback() throws Exception {
        run("void recordAttempt", "CREATE TABLE attempt(name TEXT)", application -> {
            application.getBean(TransactionTemplate.class).executeWithoutResult(outer -> {
                execute(application, "INSERT INTO attempt VALUES('outer')");
                call(application, "recordAttempt", "inner");
                outer.setRollbackOnly();
            });

            assertThat(rows(application, "SELECT name FROM attempt")).containsExactly("inner");
        });
    }

    static List<Arguments> methodsWithoutABody() {
        return List.of(
                Arguments.of("transfer", List.of(1L, 2L, 30L)),
                Arguments.of("book", List.of(1L, LocalDate.EPOCH)),
                Arguments.of("writeMonthlyReport", List.of()));
    }

    @ParameterizedTest
    @MethodSource("methodsWithoutABody")
    void theDriverAcceptsTheTransactionThatAMethodAsksFor(String method, List<Object> arguments) throws Exception {
        run("public void " + method + "(", NO_TABLES, application -> {
            assertThat(AopUtils.isAopProxy(application.getBean("example"))).isTrue();
            assertThatCode(() -> call(application, method, arguments.toArray())).doesNotThrowAnyException();
        });
    }

    @Test
    void jdbiStoresALocalTimeAsItIs() throws Exception {
        run("jdbi.registerArgument", "CREATE TABLE visit(at TIMESTAMP)", application -> {
            call(application, "run");
            LocalDateTime ten = LocalDateTime.of(2026, 3, 1, 10, 0);

            ((Jdbi) getField(application.getBean("example"), "jdbi")).useHandle(handle -> {
                handle.execute("INSERT INTO visit VALUES(?)", ten);
                assertThat(handle.select("SELECT at FROM visit")
                                .mapTo(LocalDateTime.class)
                                .one())
                        .isEqualTo(ten);
            });
            assertThat(application
                            .getBean(JdbcTemplate.class)
                            .queryForObject("SELECT at FROM visit", LocalDateTime.class))
                    .isEqualTo(ten);
        });
    }

    @Test
    void theNodeWithoutSpringBootStartsAndStops() throws Exception {
        run("new EmbeddedNode(", NO_TABLES, application -> call(application, "run"));

        assertThat(directory.resolve("embedded")).isNotEmptyDirectory();
    }

    private void run(String phrase, String tables, ContextConsumer<AssertableApplicationContext> test)
            throws Exception {
        run(phrase, "Surroundings", tables, test);
    }

    /** Starts an application on a new node. Its bean "example" has the one example that contains the phrase. */
    private void run(String phrase, String bean, String tables, ContextConsumer<AssertableApplicationContext> test)
            throws Exception {
        List<Example> found = examples().stream()
                .filter(example -> example.code().contains(phrase))
                .toList();
        assertThat(found).as("the examples with %s", phrase).hasSize(1);
        ClassLoader classes = JavaExample.compile(found.get(0), directory);
        try (OneNode node = new OneNode(directory);
                Connection connection = node.connect("?" + Example.RECOMMENDED);
                Statement statement = connection.createStatement()) {
            statement.execute(tables);
            new ApplicationContextRunner()
                    .withClassLoader(classes)
                    .withConfiguration(AutoConfigurations.of(
                            DataSourceAutoConfiguration.class,
                            JdbcTemplateAutoConfiguration.class,
                            JdbcClientAutoConfiguration.class,
                            DataSourceTransactionManagerAutoConfiguration.class,
                            TransactionAutoConfiguration.class,
                            ChangeListenersAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.datasource.url=" + node.url + "?" + Example.RECOMMENDED,
                            "spring.datasource.driver-class-name=io.lightraft.jdbc.Driver")
                    .withBean("example", classes.loadClass(bean))
                    .run(test);
        }
    }

    /** Calls through the bean's proxy, so that the method's annotations take effect. */
    private static Object call(ApplicationContext application, String name, Object... arguments) {
        Object bean = application.getBean("example");
        Method method = Arrays.stream(bean.getClass().getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, bean, arguments);
    }

    private static void execute(ApplicationContext application, String sql) {
        application.getBean(JdbcTemplate.class).execute(sql);
    }

    private static List<String> rows(ApplicationContext application, String query) {
        return application.getBean(JdbcTemplate.class).queryForList(query, String.class);
    }

    private static void awaitRows(ApplicationContext application, String query, String... expected) {
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(rows(application, query)).containsExactly(expected));
    }
}

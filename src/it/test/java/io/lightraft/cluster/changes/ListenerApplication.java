package io.lightraft.cluster.changes;

import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.changes.Change;
import io.lightraft.jdbc.spring.ChangeListenersAutoConfiguration;
import io.lightraft.jdbc.spring.OnChange;
import java.io.IOException;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The process that {@link ListenerKillIT} kills and freezes. Its arguments are a JDBC URL and a name. */
@EnableTransactionManagement
class ListenerApplication {

    private final JdbcTemplate db;
    private final String name;

    ListenerApplication(DataSource source, String name) {
        db = new JdbcTemplate(source);
        this.name = name;
    }

    public static void main(String[] arguments) {
        new Driver(); // loading the class registers it
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setMaximumPoolSize(1);
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.registerBean(DataSource.class, () -> pool);
        context.registerBean(JdbcTransactionManager.class, pool);
        context.registerBean(ListenerApplication.class, pool, arguments[1]);
        context.register(ChangeListenersAutoConfiguration.class);
        context.refresh();
        System.out.println("started");
    }

    /** An order that names this process makes it wait, inside the transaction, for a line on its standard input. */
    @OnChange(value = "orders", consumer = "ledger")
    @Transactional
    void on(Change order) throws IOException {
        db.update(
                "INSERT INTO effects(position, cause, process) VALUES(?, ?, ?)",
                order.position(),
                order.row().get("id"),
                name);
        if (name.equals(order.row().get("pauses"))) {
            System.out.println("paused");
            if (System.in.read() < 0) {
                Runtime.getRuntime().halt(1); // the test has ended
            }
        }
    }
}

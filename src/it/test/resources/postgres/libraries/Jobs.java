package shop;

import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.awaitility.Awaitility;
import org.flowable.engine.ProcessEngineConfiguration;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.TriggerBuilder;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.support.ListItemReader;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Lets each library run a job that adds a row to the table "done", and prints those rows. */
@SpringBootApplication
public class Jobs {
    private static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:flowable="http://flowable.org/bpmn"
                targetNamespace="shop">
              <process id="order">
                <startEvent id="start"/>
                <sequenceFlow sourceRef="start" targetRef="approve"/>
                <userTask id="approve"/>
                <sequenceFlow sourceRef="approve" targetRef="ship"/>
                <serviceTask id="ship" flowable:async="true" flowable:expression="${execution.setVariable('sent', true)}"/>
                <sequenceFlow sourceRef="ship" targetRef="end"/>
                <endEvent id="end"/>
              </process>
            </definitions>""";

    private static ApplicationContext beans;
    private static JdbcTemplate db;

    public record Ordered(String item) {}

    public record Done(@Id Long id, String library, List<String> tags, OffsetDateTime at, LocalDate day) {}

    @Audited
    @Entity(name = "contract")
    public static class Contract {
        @jakarta.persistence.Id
        @GeneratedValue
        Long id;

        String state = "new";
    }

    @Component
    public static class Shipping {
        @ApplicationModuleListener
        public void on(Ordered event) {
            done("Modulith");
        }
    }

    public static class Reminder implements org.quartz.Job {
        @Override
        public void execute(JobExecutionContext context) {
            done(context.getMergedJobDataMap().getString("library"));
        }
    }

    public static void main(String[] arguments) {
        int status = 1;
        try {
            beans = SpringApplication.run(Jobs.class, arguments);
            db = beans.getBean(JdbcTemplate.class);
            batch();
            modulith();
            dbScheduler();
            shedLock();
            quartz();
            flowable();
            springData();
            envers();
            System.out.println(db.queryForList("SELECT library FROM done ORDER BY id", String.class));
            status = 0;
        } catch (Throwable e) {
            e.printStackTrace();
        }
        Runtime.getRuntime().halt(status);
    }

    private static void done(String library) {
        db.update("INSERT INTO done(library) VALUES (?)", library);
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Duration.ofSeconds(90)).until(condition);
    }

    private static void awaitEmpty(String rows) {
        await(rows, () -> db.queryForObject("SELECT count(*) = 0 FROM " + rows, Boolean.class));
    }

    private static void check(String what, boolean holds) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }

    private static void batch() throws Exception {
        JobRepository repository = beans.getBean(JobRepository.class);
        var step = new StepBuilder("copy", repository)
                .<String, String>chunk(2)
                .transactionManager(beans.getBean(PlatformTransactionManager.class))
                .reader(new ListItemReader<>(List.of("Batch")))
                .writer(chunk -> chunk.forEach(Jobs::done))
                .build();
        var job = new org.springframework.batch.core.job.builder.JobBuilder("nightly", repository)
                .start(step)
                .build();
        var parameters = new JobParametersBuilder().addLong("run", 1L).toJobParameters();
        beans.getBean(JobOperator.class).start(job, parameters);
        check("the job's status", repository.getLastJobExecution("nightly", parameters) != null);
        awaitEmpty("batch_job_execution WHERE status <> 'COMPLETED'");
    }

    private static void modulith() throws Exception {
        beans.getBean(TransactionTemplate.class).executeWithoutResult(any -> beans.publishEvent(new Ordered("tea")));
        check("the publication", db.queryForObject("SELECT count(*) = 1 FROM event_publication", Boolean.class));
        awaitEmpty("event_publication WHERE completion_date IS NULL");
    }

    private static void dbScheduler() throws Exception {
        var task = Tasks.oneTime("mail", String.class).execute((instance, context) -> done(instance.getData()));
        var scheduler = com.github.kagkarlsson.scheduler.Scheduler.create(beans.getBean(DataSource.class), task)
                .pollingInterval(Duration.ofMillis(200))
                .build();
        scheduler.schedule(task.instance("1", "db-scheduler"), Instant.now());
        scheduler.start();
        awaitEmpty("scheduled_tasks");
    }

    private static void shedLock() throws Exception {
        var locks = new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(db)
                .usingDbTime()
                .build());
        var report = new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(5), Duration.ofMillis(300));
        var lock = locks.lock(report).orElseThrow();
        check("a second holder", locks.lock(report).isEmpty());
        lock.unlock();
        await("the lock's release", () -> locks.lock(report).isPresent());
        done("ShedLock");
    }

    private static void quartz() throws Exception {
        beans.getBean(org.quartz.Scheduler.class)
                .scheduleJob(
                        JobBuilder.newJob(Reminder.class)
                                .usingJobData("library", "Quartz")
                                .build(),
                        TriggerBuilder.newTrigger().startNow().build());
        awaitEmpty("qrtz_triggers");
    }

    private static void flowable() throws Exception {
        var configuration = ProcessEngineConfiguration.createStandaloneProcessEngineConfiguration();
        configuration.setDataSource(beans.getBean(DataSource.class));
        configuration.setDatabaseSchemaUpdate("true");
        configuration.setAsyncExecutorActivate(true);
        var engine = configuration.buildProcessEngine();
        engine.getRepositoryService()
                .createDeployment()
                .addString("order.bpmn20.xml", PROCESS)
                .deploy();
        engine.getRuntimeService().startProcessInstanceByKey("order", Map.of("item", "tea"));
        var tasks = engine.getTaskService();
        var query = tasks.createTaskQuery().processVariableValueEquals("item", "tea");
        tasks.complete(query.orderByTaskCreateTime().desc().listPage(0, 5).get(0).getId());
        var finished = engine.getHistoryService().createHistoricProcessInstanceQuery();
        await("the process", () -> finished.finished().variableValueEquals("sent", true).count() == 1);
        done("Flowable");
    }

    private static void springData() {
        JdbcAggregateTemplate data = beans.getBean(JdbcAggregateTemplate.class);
        OffsetDateTime at = OffsetDateTime.parse("2026-07-01T00:30Z");
        Done first = data.save(new Done(null, "", List.of(), at, null));
        Done second = new Done(first.id(), "Spring Data", List.of("a", "b c"), at, LocalDate.of(2026, 7, 1));
        data.upsert(second);
        check("the saved row", data.findById(first.id(), Done.class).equals(second));
    }

    private static void envers() {
        var configuration = new org.hibernate.cfg.Configuration()
                .addAnnotatedClass(Contract.class)
                .setProperty("hibernate.hbm2ddl.auto", "validate");
        configuration.getProperties().put("jakarta.persistence.nonJtaDataSource", beans.getBean(DataSource.class));
        try (var contracts = configuration.buildSessionFactory()) {
            Contract contract = new Contract();
            contracts.inTransaction(session -> session.persist(contract));
            contracts.inTransaction(session -> session.find(Contract.class, contract.id).state = "signed");
            var revisions = contracts.fromTransaction(
                    session -> AuditReaderFactory.get(session).getRevisions(Contract.class, contract.id));
            check("the revisions", revisions.equals(List.of(1, 2)));
        }
        done("Envers");
    }
}

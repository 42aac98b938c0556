package io.lightraft;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import io.lightraft.sql.command.Rules;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between packages against ARCHITECTURE.md. */
class ArchitectureTests {

    private static final String PROJECT = "io.lightraft";
    private static final String ROOT = PROJECT + ".";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
            .importPackages(PROJECT);

    /** For each package and its subpackages, the other packages that they may depend on. */
    private static final Map<String, Set<String>> KNOWN = Map.ofEntries(
            entry("raft", Set.of()),
            entry("jdbc", Set.of()),
            entry("common", Set.of()),
            entry("node.storage", Set.of("common", "raft")),
            entry("node.transport", Set.of("common", "raft")),
            entry("node", Set.of("common", "raft", "node.storage", "node.transport")),
            entry("sql", Set.of("common", "node", "raft")), // Raft only for the membership that the api carries
            entry("backup", Set.of("common", "node", "node.storage", "raft", "sql")),
            entry(
                    "load",
                    Set.of("common", "node", "sql", "backup", "jdbc")), // the forms in which the driver stores values
            entry("load.source", Set.of("sql", "backup", "jdbc")),
            entry("server", Set.of("common", "node", "sql")),
            entry("server.access", Set.of("common", "node", "sql")),
            entry("server.parameter", Set.of("common", "sql")),
            entry("server.format", Set.of("common")),
            entry(
                    "server.shell",
                    Set.of(
                            "common",
                            "node",
                            "sql",
                            "backup",
                            "load",
                            "server",
                            "server.access",
                            "server.dialect",
                            "server.format")),
            entry(
                    "server.tcp",
                    Set.of(
                            "common",
                            "node",
                            "sql",
                            "server",
                            "server.access",
                            "server.dialect",
                            "server.format",
                            "server.shell")),
            entry("server.dialect", Set.of("node", "sql", "jdbc")),
            entry("server.local", Set.of("common", "sql", "jdbc", "server.dialect", "server.hrana")),
            entry(
                    "server.http",
                    Set.of(
                            "common",
                            "node",
                            "sql",
                            "backup",
                            "load",
                            "server",
                            "server.access",
                            "server.format",
                            "server.parameter")),
            entry(
                    "server.hrana",
                    Set.of(
                            "common",
                            "node",
                            "sql",
                            "server",
                            "server.access",
                            "server.dialect",
                            "server.http",
                            "server.parameter")),
            entry("server.changes", Set.of("common", "node", "sql", "server", "server.access", "server.parameter")),
            entry("server.console", Set.of("common", "node", "sql", "server.access", "server.parameter")),
            entry(
                    "server.admin",
                    Set.of(
                            "common",
                            "node",
                            "sql",
                            "backup",
                            "server",
                            "server.access",
                            "server.console",
                            "server.parameter")),
            entry("app.config", Set.of("common", "node", "sql", "backup")));

    /** The packages that assemble the others, and so may depend on all of them. */
    private static final Set<String> KNOW_ALL = Set.of("", "app", "cli", "embedded");

    private static final String[] STATE_MACHINE = Stream.of(
                    "apply", "oldentries", "rows", "feed", "table", "guard", "function..", "command")
            .map(name -> ROOT + "sql." + name)
            .toArray(String[]::new);

    /** The schema's table, and the pragmas that describe its objects. */
    private static final Pattern SCHEMA_SQL = Pattern.compile(
            "(?i)sqlite_(temp_)?(schema|master)|table_(list|x?info)|index_(list|x?info)|foreign_key_list");

    /** The classes that have such SQL of their own instead of using sql.schema, and why. */
    private static final Map<String, String> OWN_SCHEMA_SQL = Map.ofEntries(
            entry("sql.connection.SqliteConnections", "loads the schema, and sets the limits for reading it"),
            entry("sql.connection.LikeInSchema", "is part of a connection's settings, which are below sql.schema"),
            entry("sql.analysis.StatementAnalysis", "names the table that a definition writes; runs no query"),
            entry("sql.guard.Rowids", "renumbers rows in all of SQLite's own tables"),
            entry("sql.apply.ContentHash", "hashes the text of its queries, and backups store that hash"),
            entry("sql.apply.RandomColumnNames", "how its query fails is part of released rules"),
            entry("sql.TableSizes", "joins the schema with sqlite_stat1 in queries that it sends to the cluster"),
            entry("sql.table.StatisticsTables", "names it in the ANALYZE that creates the tables"),
            entry("sql.transaction.statement.ReadOnCopies", "names it in the ANALYZE that loads statistics"),
            entry("server.shell.SchemaCommands", "the rows of its queries are the user's output"),
            entry("cli.shell.RemoteDatabase", "reads the definitions over HTTP"),
            entry("backup.dump.SqlDump", "writes SQL that runs elsewhere"),
            entry("backup.undo.UndoGuards", "writes SQL that runs later"),
            entry("load.imports.ImportPlan", "writes SQL that runs when the import is applied"),
            entry("load.source.Migrations", "writes SQL that runs later"),
            entry("load.source.SchemaWriter", "edits definitions in the file that it builds"));

    @Test
    void packagesKnowOnlyThoseBelowThem() {
        classes()
                .should(new ArchCondition<>("know what KNOWN says") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        String subject = part(type);
                        if (KNOW_ALL.contains(subject)) {
                            return;
                        }
                        Set<String> known = KNOWN.get(subject);
                        if (known == null) {
                            events.add(violated(
                                    type, type.getName() + " is in a package that KNOWN doesn't name: " + subject));
                            return;
                        }
                        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                            String other = part(dependency.getTargetClass());
                            if (dependency.getTargetClass().getPackageName().startsWith(PROJECT)
                                    && !other.equals(subject)
                                    && !known.contains(other)) {
                                events.add(violated(type, dependency.getDescription()));
                            }
                        }
                    }
                })
                .check(CLASSES);
    }

    /**
     * Returns the part of the project that a class is in: {@code server.http} for {@code
     * io.lightraft.server.http.result}, {@code sql} for {@code io.lightraft.sql.text}.
     */
    private static String part(JavaClass type) {
        String name = type.getPackageName()
                .substring(Math.min(ROOT.length(), type.getPackageName().length()));
        int depth = name.matches("server\\..*|node\\.(storage|transport).*|app\\.config|load\\.source") ? 2 : 1;
        return Stream.of(name.split("\\.")).limit(depth).collect(Collectors.joining("."));
    }

    /** The code behind the replica's API is private to the replica. */
    @Test
    void sqlAndItsServersKnowOnlyTheNodesApi() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "sql..",
                        ROOT + "server.tcp..",
                        ROOT + "server.shell..",
                        ROOT + "server.http..",
                        ROOT + "server.hrana..")
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "node..").and(resideOutsideOfPackage(ROOT + "node.api..")))
                .check(CLASSES);
    }

    @Test
    void sqlIsBuiltUpFromTextToSessions() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage(ROOT + "sql..")
                .layer("command")
                .definedBy(ROOT + "sql.command")
                .layer("text")
                .definedBy(ROOT + "sql.text")
                .layer("memory")
                .definedBy(ROOT + "sql.memory")
                .layer("function")
                .definedBy(ROOT + "sql.function..")
                .layer("connection")
                .definedBy(ROOT + "sql.connection")
                .layer("schema")
                .definedBy(ROOT + "sql.schema")
                .layer("analysis")
                .definedBy(ROOT + "sql.analysis")
                .layer("guard")
                .definedBy(ROOT + "sql.guard")
                .layer("plan")
                .definedBy(ROOT + "sql.plan")
                .layer("stats")
                .definedBy(ROOT + "sql.stats")
                .layer("table")
                .definedBy(ROOT + "sql.table")
                .layer("feed")
                .definedBy(ROOT + "sql.feed..")
                .layer("rows")
                .definedBy(ROOT + "sql.rows")
                .layer("oldentries")
                .definedBy(ROOT + "sql.oldentries")
                .layer("apply")
                .definedBy(ROOT + "sql.apply")
                .layer("transaction")
                .definedBy(ROOT + "sql.transaction..")
                .layer("watchdog")
                .definedBy(ROOT + "sql.watchdog")
                .layer("sessions")
                .definedBy(ROOT + "sql", ROOT + "sql.api")
                .whereLayer("command")
                .mayNotAccessAnyLayer()
                .whereLayer("text")
                .mayOnlyAccessLayers("command")
                .whereLayer("memory")
                .mayOnlyAccessLayers("command", "text")
                .whereLayer("stats")
                .mayOnlyAccessLayers("text")
                .whereLayer("function")
                .mayOnlyAccessLayers("command", "text")
                .whereLayer("connection")
                .mayOnlyAccessLayers("command", "text", "function")
                .whereLayer("schema")
                .mayOnlyAccessLayers("command", "text", "connection")
                .whereLayer("analysis")
                .mayOnlyAccessLayers("command", "text", "connection", "schema")
                .whereLayer("guard")
                .mayOnlyAccessLayers("command", "text", "function", "connection", "schema")
                .whereLayer("table")
                .mayOnlyAccessLayers("command", "connection", "schema")
                .whereLayer("feed")
                .mayOnlyAccessLayers("command", "text", "function", "connection", "schema", "guard", "table")
                .whereLayer("rows")
                .mayOnlyAccessLayers("command", "text", "connection", "schema", "analysis", "feed")
                .whereLayer("oldentries")
                .mayOnlyBeAccessedByLayers("apply")
                .whereLayer("apply")
                .mayOnlyAccessLayers(
                        "oldentries",
                        "command",
                        "text",
                        "function",
                        "connection",
                        "schema",
                        "analysis",
                        "guard",
                        "table",
                        "feed",
                        "rows",
                        "memory")
                .whereLayer("watchdog")
                .mayOnlyAccessLayers("command", "connection", "guard", "apply")
                .whereLayer("transaction")
                .mayOnlyAccessLayers(
                        "command",
                        "text",
                        "function",
                        "connection",
                        "schema",
                        "analysis",
                        "guard",
                        "table",
                        "feed",
                        "rows",
                        "apply",
                        "watchdog",
                        "stats",
                        "memory")
                .check(CLASSES);
    }

    /** A node serves only under rules that answer all these questions with yes. Its gate compares the versions. */
    @Test
    void onlyTheStateMachineAsksAboutRulesUpToTheFloor() throws ReflectiveOperationException {
        Set<String> settled = new HashSet<>();
        for (Method question : Rules.class.getMethods()) {
            boolean isQuestion = question.getReturnType() == boolean.class && question.getParameterCount() == 0;
            if (isQuestion && (boolean) question.invoke(Rules.FLOOR)) {
                settled.add(question.getName());
            }
        }
        assertThat(settled).isNotEmpty();

        noClasses()
                .that()
                .resideOutsideOfPackages(STATE_MACHINE)
                .should()
                .accessTargetWhere(describe(
                        "its target asks about rules up to the floor",
                        access -> access.getTargetOwner().isEquivalentTo(Rules.class)
                                && settled.contains(access.getName())))
                .check(CLASSES);
    }

    @Test
    void thePartsOfTransactionsDoNotKnowThePackageThatAssemblesThem() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "sql.transaction.*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + "sql.transaction")
                .check(CLASSES);
    }

    /** The hooks rely on an order of work that SQLite doesn't document, so no connection that commits may get them. */
    @Test
    void onlyTheConnectionsOfTransactionsGetHooks() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "sql.transaction.connection")
                .should()
                .accessTargetWhere(describe(
                        "its target installs the hooks",
                        access -> access.getTarget()
                                .getFullName()
                                .startsWith(ROOT + "sql.transaction.capture.Capture.<init>(")))
                .check(CLASSES);
    }

    /** The package sql.text recognizes these names in users' SQL, and the driver can't use the server's classes. */
    @Test
    void onlyTheCatalogQueriesTheSchema() throws IOException {
        Set<String> found = new HashSet<>();
        for (JavaClass type :
                CLASSES.that(resideOutsideOfPackages(ROOT + "sql.schema", ROOT + "sql.text", ROOT + "jdbc.."))) {
            if (SCHEMA_SQL.matcher(classFile(type)).find()) {
                String outermost = type.getName().replaceFirst("\\$.*", "");
                found.add(outermost.substring(ROOT.length()));
            }
        }

        assertThat(found).containsExactlyInAnyOrderElementsOf(OWN_SCHEMA_SQL.keySet());
    }

    /** Returns a class file as text, because ArchUnit doesn't expose string constants. */
    private static String classFile(JavaClass type) throws IOException {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** A backup must be reachable without a node, for example after all nodes were lost. */
    @Test
    void placesOfBackupsKnowNothingOfOurs() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "backup.store..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.lightraft..")
                        .and(resideOutsideOfPackages(ROOT + "backup.store..", ROOT + "common")))
                .check(CLASSES);
    }

    /** The Raft core uses no clock, thread, logger, I/O or framework, so the same inputs give the same outputs. */
    @Test
    void raftKnowsOnlyTheLanguageAndItsCollections() {
        classes()
                .that()
                .resideInAPackage(ROOT + "raft..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        ROOT + "raft..",
                        "java.lang",
                        "java.lang.annotation",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        "java.nio",
                        "java.util",
                        "java.util.function",
                        "java.util.stream",
                        "org.jspecify.annotations")
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void raftAsksNoClockThreadOrChance() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + "raft..")
                .should()
                .dependOnClassesThat(describe(
                        "bring in time, threads, the process or the outside",
                        (JavaClass type) -> Set.of(
                                        "java.lang.Thread",
                                        "java.lang.ThreadLocal",
                                        "java.lang.Runtime",
                                        "java.lang.Process",
                                        "java.lang.ProcessBuilder",
                                        "java.lang.ProcessHandle",
                                        "java.lang.System$Logger",
                                        "java.util.Timer",
                                        "java.util.TimerTask",
                                        "java.util.Date",
                                        "java.util.Calendar",
                                        "java.util.Scanner",
                                        "java.util.ServiceLoader",
                                        "java.util.ResourceBundle",
                                        "java.util.Properties")
                                .contains(type.getName())))
                .orShould()
                .accessTargetWhere(describe(
                        "its target is the clock, chance or the environment",
                        access -> isForbidden(access.getTarget().getFullName())))
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    /** Without {@code RepeatedTask}, a periodic task that throws once would never run again. */
    @Test
    void whatIsRepeatedOutlivesItsFailures() {
        noClasses()
                .that()
                .doNotHaveSimpleName("RepeatedTask")
                .should()
                .accessTargetWhere(describe(
                        "its target repeats a task",
                        access -> access.getTarget().getName().matches("schedule(WithFixedDelay|AtFixedRate)")))
                .check(CLASSES);
    }

    /**
     * An application can hold several nodes, and none may affect another. There are two exceptions: the driver's
     * connections share what they know about a cluster, and Tomcat servers number themselves.
     */
    @Test
    void nodesWithinAProcessShareNoState() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .resideOutsideOfPackages(ROOT + "jdbc..", ROOT + "common.tomcat")
                .should()
                .beStatic()
                .andShould(have(describe(
                        "a type that changes",
                        (JavaField field) -> !field.getModifiers().contains(JavaModifier.FINAL)
                                || field.getRawType().getPackageName().startsWith("java.util.concurrent"))))
                .check(CLASSES);
    }

    /** The JDBC driver goes into other people's programs, which should need one jar and nothing else. */
    @Test
    void driverKnowsOnlyTheJdk() {
        classes()
                .that()
                .resideInAPackage(ROOT + "jdbc..")
                .and()
                .resideOutsideOfPackages(
                        ROOT + "jdbc.spring", ROOT + "jdbc.hibernate", ROOT + "jdbc.liquibase", ROOT + "jdbc.flyway")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        ROOT + "jdbc",
                        ROOT + "jdbc.hrana",
                        ROOT + "jdbc.value",
                        ROOT + "jdbc.base",
                        ROOT + "jdbc.changes",
                        ROOT + "jdbc.metadata",
                        ROOT + "jdbc.resend",
                        ROOT + "jdbc.syntax",
                        ROOT + "jdbc.text",
                        ROOT + "jdbc.keys",
                        ROOT + "jdbc.postgres",
                        ROOT + "jdbc.transaction",
                        ROOT + "jdbc.url",
                        "java..",
                        "javax.net..",
                        "javax.sql..",
                        "org.jspecify.annotations")
                .check(CLASSES);
    }

    @Test
    void onlyTheStarterTheCommandsAndOperatorsSessionsKnowTheDriver() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "jdbc..",
                        ROOT + "embedded..",
                        ROOT + "cli..",
                        ROOT + "load.imports",
                        ROOT + "load.source",
                        ROOT + "server.dialect",
                        ROOT + "server.local")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + "jdbc..")
                .check(CLASSES);
    }

    @Test
    void onlySqlStorageAndTheDriverUseJdbc() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "sql..",
                        ROOT + "backup.dump..",
                        ROOT + "backup.undo..",
                        ROOT + "load..",
                        ROOT + "node.storage..",
                        ROOT + "jdbc..",
                        ROOT + "server.dialect",
                        ROOT + "embedded..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "javax.sql..", "org.sqlite..", "org.springframework.jdbc..")
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void onlyHttpClientsUseOkHttp() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        ROOT + "node.transport..",
                        ROOT + "common..",
                        ROOT + "backup.store..",
                        ROOT + "server..",
                        ROOT + "app",
                        ROOT + "cli.changes") // for webhooks. Commands call nodes with the driver's client
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("okhttp3..", "okio..", "kotlin..")
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void noPackagesDependOnEachOtherInCircles() {
        slices().matching(ROOT + "(**)")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void everyPackageIsNullMarked() {
        classes()
                .should(be(describe(
                        "in a package that is @NullMarked",
                        (JavaClass type) -> type.getPackage().isAnnotatedWith(NullMarked.class))))
                .check(CLASSES);
    }

    /** Returns whether the Raft core must not use this member of the JDK. A Random with a given seed is allowed. */
    private static boolean isForbidden(String target) {
        return target.startsWith("java.lang.System.")
                        && !target.startsWith("java.lang.System.arraycopy(")
                        && !target.startsWith("java.lang.System.identityHashCode(")
                || Set.of(
                                "java.lang.Math.random()",
                                "java.lang.StrictMath.random()",
                                "java.util.Random.<init>()",
                                "java.util.SplittableRandom.<init>()",
                                "java.util.UUID.randomUUID()",
                                "java.util.Collections.shuffle(java.util.List)")
                        .contains(target);
    }
}

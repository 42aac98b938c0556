package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lightraft.ChildJvm;
import io.lightraft.LongRunning;
import io.lightraft.sql.command.Rules;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no SQLite function makes two nodes differ. A driver with a new function fails here until somebody has
 * reviewed the function and added its name to the right list.
 */
@LongRunning
class EveryFunctionTests {

    /** Functions whose result depends only on their arguments, on every machine. */
    private static final Set<String> SAME = words("""
            -> ->> abs avg bm25 ceil ceiling char charindex coalesce concat concat_ws count cume_dist degrees dense_rank
            first_value floor format fts5 fts5_get_locale fts5_insttoken glob group_concat hex highlight if ifnull iif
            instr json json_array json_array_insert json_array_length json_error_position json_extract json_group_array
            json_group_object json_insert json_object json_patch json_pretty json_quote json_remove json_replace json_set
            json_type json_valid jsonb jsonb_array jsonb_array_insert jsonb_extract jsonb_group_array jsonb_group_object
            jsonb_insert jsonb_object jsonb_patch jsonb_remove jsonb_replace jsonb_set lag last_value lead leftstr length
            like likelihood likely lower ltrim match matchinfo max median min mod nth_value ntile nullif octet_length
            offsets optimize percent_rank percentile percentile_cont percentile_disc pi printf quote radians rank replace
            reverse round row_number rtreecheck rtreedepth rtreenode rtrim sign snippet sqlite_log sqrt square stdev
            strfilter string_agg substr substring subtype sum total trim trunc typeof unhex unicode unistr unistr_quote
            unlikely upper variance zeroblob
            """);

    /** Functions whose last digits depend on the processor and the C library; see {@link MathFingerprint}. */
    private static final Set<String> OF_THE_PROCESSOR = words("""
            acos acosh asin asinh atan atan2 atanh atn2 cos cosh cot coth exp ln log log10 log2 pow power sin sinh tan tanh
            """);

    /** Functions that are replaced, to use the entry's clock and seed or the session, or to ignore the locale. */
    private static final Set<String> REPLACED = words("""
            changes current_date current_time current_timestamp date datetime difference julianday last_insert_rowid proper
            random randomblob strftime time timediff unixepoch
            """);

    private static final Set<String> REFUSED_IN_WRITES = words("""
            fts5_locale fts5_source_id sqlite_compileoption_get sqlite_compileoption_used sqlite_source_id sqlite_version
            total_changes
            """);

    /**
     * Modules that behave the same on all nodes. The tables named after PRAGMAs are not listed: they are refused by
     * name.
     */
    private static final Set<String> SAME_MODULES =
            words("fts3 fts3tokenize fts4 fts4aux fts5 fts5vocab rtree rtree_i32");

    private static final Set<String> REFUSED_MODULES = words("dbstat");

    /** Matches calls that use the clock or time zone, where a plain connection and an entry differ. */
    private static final Pattern OF_CLOCK_OR_ZONE = Pattern.compile(
            "^(current_.*|date|time|datetime|julianday|unixepoch|strftime|timediff)\\("
                    + "(\\)|'%s %f'\\)|.*('now|6e6f77|subsec|737562736563|localtime|6c6f63616c|utc|757463).*)",
            Pattern.CASE_INSENSITIVE);

    @TempDir
    Path directory;

    private static Set<String> words(String text) {
        return Set.of(text.trim().split("\\s+"));
    }

    private static Set<String> plain(String query) throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:");
                PreparedStatement select = plain.prepareStatement(query);
                ResultSet rows = select.executeQuery()) {
            Set<String> names = new TreeSet<>();
            while (rows.next()) {
                names.add(rows.getString(1));
            }
            return names;
        }
    }

    @Test
    void isOnOneOfTheLists() throws SQLException {
        assertThat(plain("SELECT name FROM pragma_function_list"))
                .isEqualTo(Stream.of(
                                SAME, OF_THE_PROCESSOR, REPLACED, REFUSED_IN_WRITES, NodeFunctions.UNAVAILABLE.keySet())
                        .flatMap(Set::stream)
                        .collect(Collectors.toCollection(TreeSet::new)));
        assertThat(plain("SELECT name FROM pragma_module_list WHERE name NOT LIKE 'pragma%'"))
                .isEqualTo(Stream.concat(SAME_MODULES.stream(), REFUSED_MODULES.stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Tag("thorough")
    @Test
    void answersAsSqliteDoesWhereTimeAndChanceHaveNoPart() throws SQLException {
        compareWithPlain(60);
    }

    @Test
    @Tag("thorough")
    void answersAsSqliteDoesWithAllPairsOfValues() throws SQLException {
        compareWithPlain(Integer.MAX_VALUE / 2);
    }

    private static void compareWithPlain(int pairs) throws SQLException {
        Map<String, String> wanted = FunctionSurvey.reader(pairs);
        Map<String, String> given = FunctionSurvey.writer(Rules.NEWEST, pairs);
        List<String> different = new ArrayList<>();
        for (Map.Entry<String, String> call : given.entrySet()) {
            String name = call.getKey().substring(0, call.getKey().indexOf('('));
            if (REFUSED_IN_WRITES.contains(name)) {
                assertThat(call.getValue()).contains("can't be part of a write");
            } else if (wanted.containsKey(call.getKey())
                    && !name.matches("random.*|uuid.")
                    && !OF_CLOCK_OR_ZONE.matcher(call.getKey()).find()
                    && !call.getValue().equals(wanted.get(call.getKey()))) {
                different.add(call + ", and not " + wanted.get(call.getKey()));
            }
        }
        assertThat(different).isEmpty();
    }

    @Test
    @Tag("thorough")
    void answersTheSameInAnotherZoneAndLocale() throws Exception {
        compareWithAnotherProcess(60);
    }

    @Test
    @Tag("thorough")
    void answersTheSameElsewhereWithAllPairsOfValues() throws Exception {
        compareWithAnotherProcess(Integer.MAX_VALUE / 2);
    }

    private void compareWithAnotherProcess(int pairs) throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of("TZ", "Pacific/Chatham"));
        if (makeLocale()) {
            environment.putAll(Map.of("LOCPATH", directory.toString(), "LC_ALL", "en_US.ISO-8859-1"));
        }
        String here = lines(FunctionSurvey.writer(Rules.NEWEST, pairs));
        String there = elsewhere(environment, pairs);
        List<String> different = new ArrayList<>(there.lines().toList());
        different.removeAll(here.lines().collect(Collectors.toSet()));
        assertThat(different).isEmpty();
        assertThat(there.lines().count()).isEqualTo(here.lines().count());
    }

    /** Builds a locale with 8-bit characters. Most machines have the sources for it. */
    private boolean makeLocale() throws InterruptedException {
        try {
            return new ProcessBuilder("localedef", "-i", "en_US", "-f", "ISO-8859-1", directory + "/en_US.ISO-8859-1")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private String elsewhere(Map<String, String> environment, int pairs) throws IOException {
        ProcessBuilder survey = new ProcessBuilder(ChildJvm.java(
                "-cp",
                System.getProperty("java.class.path"),
                FunctionSurvey.class.getName(),
                pairs == 0 ? "fingerprint" : "writer",
                String.valueOf(pairs)));
        survey.environment().putAll(environment);
        survey.redirectError(new File(directory.toFile(), "errors"));
        return new String(survey.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String lines(Map<String, String> answers) {
        return answers.entrySet().stream()
                .map(answer -> answer.getKey() + "\t" + answer.getValue())
                .collect(Collectors.joining("\n"));
    }

    /** Simulates a processor without FMA. */
    @Test
    @Tag("thorough")
    void tellsMachinesApartWhoseMathematicsDiffer() throws Exception {
        assumeThat(Path.of("/proc/cpuinfo")).content().contains(" fma ");
        String fingerprint = MathFingerprint.ofThisMachine();
        assertThat(fingerprint).matches("[0-9a-f]{16}").isEqualTo(MathFingerprint.ofThisMachine());
        assertThat(elsewhere(Map.of(), 0)).startsWith(fingerprint + "\n");
        assertThat(elsewhere(Map.of("GLIBC_TUNABLES", "glibc.cpu.hwcaps=-FMA,-AVX2"), 0))
                .matches("(?s)[0-9a-f]{16}\n.*")
                .doesNotStartWith(fingerprint);
    }
}

package io.lightraft.server.http;

import io.lightraft.server.http.result.ReplyFormat;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters that several of rqlite's routes share. */
final class CommonParameters {

    static final Parameter<Duration> TIMEOUT = Parameter.rqliteDuration("timeout");
    static final Parameter<Duration> DB_TIMEOUT = Parameter.rqliteDuration("db_timeout");
    static final Parameter<Boolean> NO_LEADER = Parameter.flag("noleader");
    static final Parameter<Boolean> PRETTY = Parameter.flag("pretty");

    /** Asks for a redirect in place of forwarding. Neither is ever needed, as every node answers. */
    static final Parameter<Boolean> REDIRECT = Parameter.flag("redirect");

    private static final Parameter<Boolean> TIMINGS = Parameter.flag("timings");
    private static final Parameter<Boolean> ASSOCIATIVE = Parameter.flag("associative");
    private static final Parameter<Boolean> BLOB_ARRAY = Parameter.flag("blob_array");
    private static final Parameter<Boolean> ERROR_CODES = Parameter.flag("error_codes");

    /** Those that {@link #format} reads. */
    static final List<Parameter<Boolean>> FORMAT = List.of(TIMINGS, ASSOCIATIVE, BLOB_ARRAY, PRETTY, ERROR_CODES);

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** The longest timeout. It keeps deadlines in nanoseconds from overflowing a long. */
    private static final Duration MAX_TIMEOUT = Duration.ofHours(24);

    /** How much of a client's timeout the request may use. */
    private static final int USABLE_PERCENT = 90;

    private CommonParameters() {}

    /**
     * How long the request may take. It is a little less than the client asked for, as clients hang up at their timeout
     * and would not read the error. Zero or less means the default; rqlite-jdbc sends that for "no limit of mine".
     */
    static Duration timeout(Arguments query) {
        Duration asked = requestedTimeout(query);
        return asked == null
                ? DEFAULT_TIMEOUT
                : asked.multipliedBy(USABLE_PERCENT).dividedBy(100);
    }

    /** Whether the client has set a timeout of its own, at which its running statements are cancelled. */
    static boolean hasTimeout(Arguments query) {
        return requestedTimeout(query) != null;
    }

    /** Returns the options of linearizable reads that end at the client's timeout. */
    static ReadOptions linearizable(Arguments query) {
        return new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout(query), hasTimeout(query));
    }

    /** Returns the shorter of {@code timeout} and {@code db_timeout}, as both end the request. */
    private static @Nullable Duration requestedTimeout(Arguments query) {
        Duration shortest = null;
        for (Parameter<Duration> parameter : List.of(TIMEOUT, DB_TIMEOUT)) {
            Duration asked = query.getOr(parameter, Duration.ZERO);
            if (asked.compareTo(Duration.ZERO) > 0 && (shortest == null || asked.compareTo(shortest) < 0)) {
                shortest = asked.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : asked;
            }
        }
        return shortest;
    }

    static ReplyFormat format(Arguments query) {
        return new ReplyFormat(
                query.isOn(TIMINGS),
                query.isOn(ASSOCIATIVE),
                query.isOn(BLOB_ARRAY),
                query.isOn(PRETTY),
                query.isOn(ERROR_CODES));
    }
}

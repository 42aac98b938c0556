package io.lightraft.server.hrana;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.server.hrana.request.HranaRequestBody;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchParserTests {

    /** A body with everything that the driver sends. */
    private static final String BODY = """
            {"baton":"0.abc","batch":{"steps":[
            {"stmt":{"sql":"BEGIN"}},
            {"condition":{"type":"ok","step":0},"stmt":{"sql_id":1,"args":[
            {"type":"null"},{"type":"integer","value":"-7"},{"type":"text","value":"a\\"b"},
            {"type":"float","value":1.5E-3},{"type":"float","value":-1e999},{"type":"blob","base64":"AAE="}]}},
            {"condition":{"type":"not","cond":{"type":"ok","step":1}},"stmt":{"sql":"ROLLBACK"}},
            {"condition":{"type":"is_autocommit"},"stmt":{"sql":""}}]}}""";

    @Test
    void readsTheDriversBodiesAsDataBindingDoes() {
        for (String body : List.of(BODY, BODY.replace("\"0.abc\"", "null"))) {
            byte[] bytes = body.getBytes(UTF_8);
            assertThat(Json.readBatch(bytes)).isEqualTo(Json.read(bytes, HranaRequestBody.class));
        }
    }

    @Test
    void neverDisagreesWithDataBindingAboutAChangedBody() {
        List<String> insertions = List.of("", "9", "\"", ",", "}", "]", "{}", "null", ",\"want_rows\":false", ".5");
        for (int at = 0; at <= BODY.length(); at++) {
            for (int end = at; end <= Math.min(at + 8, BODY.length()); end++) {
                for (String insertion : insertions) {
                    String changed = BODY.substring(0, at) + insertion + BODY.substring(end);
                    byte[] bytes = changed.getBytes(UTF_8);
                    HranaRequestBody parsed = Json.readBatch(bytes);
                    if (parsed != null) {
                        assertThat(parsed).as(changed).isEqualTo(Json.read(bytes, HranaRequestBody.class));
                    }
                }
            }
        }
    }
}

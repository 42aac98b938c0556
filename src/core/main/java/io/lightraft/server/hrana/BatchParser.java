package io.lightraft.server.hrana;

import io.lightraft.server.hrana.request.Batch;
import io.lightraft.server.hrana.request.Condition;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.server.hrana.request.Stmt;
import io.lightraft.server.hrana.request.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The fast path for the batches that the JDBC driver sends with every statement. It knows only the driver's fields, in the
 * driver's order. Everything else, including all errors, is left to data binding, which takes several times as long.
 */
final class BatchParser {

    private static final class OtherForm extends RuntimeException {
        OtherForm() {
            super(null, null, false, false);
        }
    }

    private final JsonParser json;

    private BatchParser(JsonParser json) {
        this.json = json;
    }

    /** Returns the same as data binding would, or null if the body has another form or is invalid. */
    static @Nullable HranaRequestBody parse(JsonParser json) {
        try {
            return new BatchParser(json).body();
        } catch (OtherForm | JacksonException | IllegalArgumentException e) {
            return null;
        }
    }

    private HranaRequestBody body() {
        expect(JsonToken.START_OBJECT);
        expect("baton");
        String baton = json.nextToken() == JsonToken.VALUE_NULL ? null : currentString();
        expect("batch");
        expect(JsonToken.START_OBJECT);
        expect("steps");
        expect(JsonToken.START_ARRAY);
        List<Batch.Step> steps = new ArrayList<>();
        while (hasNextObject()) {
            steps.add(step());
        }
        expect(JsonToken.END_OBJECT);
        expect(JsonToken.END_OBJECT);
        require(json.nextToken() == null);
        return new HranaRequestBody(baton, List.of(), new Batch(steps), null, List.of());
    }

    private Batch.Step step() {
        Condition condition = null;
        String name = json.nextName();
        if ("condition".equals(name)) {
            condition = condition();
            name = json.nextName();
        }
        require("stmt".equals(name));
        Stmt stmt = stmt();
        expect(JsonToken.END_OBJECT);
        return new Batch.Step(condition, stmt);
    }

    private Condition condition() {
        expect(JsonToken.START_OBJECT);
        expect("type");
        Condition condition = switch (nextString()) {
            case "is_autocommit" -> new Condition.IsAutocommit();
            case "ok" -> {
                expect("step");
                yield new Condition.Ok(nextInt());
            }
            case "not" -> {
                expect("cond");
                yield new Condition.Not(condition());
            }
            default -> throw new OtherForm();
        };
        expect(JsonToken.END_OBJECT);
        return condition;
    }

    private Stmt stmt() {
        expect(JsonToken.START_OBJECT);
        String name = json.nextName();
        String sql = "sql".equals(name) ? nextString() : null;
        Integer sqlId = "sql_id".equals(name) ? Integer.valueOf(nextInt()) : null;
        require(sql != null || sqlId != null);
        List<Value> args = new ArrayList<>();
        if ("args".equals(json.nextName())) {
            expect(JsonToken.START_ARRAY);
            while (hasNextObject()) {
                args.add(value());
            }
            json.nextToken();
        }
        require(json.hasToken(JsonToken.END_OBJECT));
        return new Stmt(sql, sqlId, args, List.of(), null);
    }

    private Value value() {
        expect("type");
        String type = nextString();
        Value value = switch (type) {
            case "null" -> new Value(type, null, null);
            case "blob" -> {
                expect("base64");
                yield new Value(type, null, nextString());
            }
            default -> {
                expect("value");
                boolean real = json.nextToken() == JsonToken.VALUE_NUMBER_FLOAT;
                yield new Value(type, real ? (Object) json.getDoubleValue() : currentString(), null);
            }
        };
        expect(JsonToken.END_OBJECT);
        return value;
    }

    /** Moves into the array's next object, or returns false at the end of the array. */
    private boolean hasNextObject() {
        JsonToken token = json.nextToken();
        require(token == JsonToken.START_OBJECT || token == JsonToken.END_ARRAY);
        return token == JsonToken.START_OBJECT;
    }

    private int nextInt() {
        expect(JsonToken.VALUE_NUMBER_INT);
        return json.getIntValue();
    }

    private String nextString() {
        json.nextToken();
        return currentString();
    }

    private String currentString() {
        require(json.hasToken(JsonToken.VALUE_STRING));
        return json.getString();
    }

    private void expect(JsonToken token) {
        require(json.nextToken() == token);
    }

    private void expect(String name) {
        require(name.equals(json.nextName()));
    }

    private static void require(boolean expected) {
        if (!expected) {
            throw new OtherForm();
        }
    }
}

package io.lightraft;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.function.Function;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.boot.test.system.CapturedOutput;

/**
 * Gives a test what it has printed and logged, including the threads that it or its class started. Spring Boot's
 * extension would also capture the tests that run at the same time.
 */
public final class TestOutput implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    private static final InheritableThreadLocal<Capture> CURRENT = new InheritableThreadLocal<>();

    static {
        System.setOut(copying(System.out, Capture::out));
        System.setErr(copying(System.err, Capture::err));
    }

    private record Capture(ByteArrayOutputStream out, ByteArrayOutputStream err)
            implements CapturedOutput, AutoCloseable {

        @Override
        public String getOut() {
            return out.toString(Charset.defaultCharset());
        }

        @Override
        public String getErr() {
            return err.toString(Charset.defaultCharset());
        }

        @Override
        public String getAll() {
            return getOut() + getErr();
        }

        @Override
        public String toString() {
            return getAll();
        }

        /** JUnit calls this on the test's thread, which goes on to other tests. */
        @Override
        public void close() {
            CURRENT.remove();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        CURRENT.set(capture(context));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Capture capture = capture(context);
        capture.out().reset();
        capture.err().reset();
        CURRENT.set(capture);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == CapturedOutput.class;
    }

    @Override
    public CapturedOutput resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return capture(context);
    }

    private static Capture capture(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(TestOutput.class))
                .computeIfAbsent(
                        Capture.class,
                        type -> new Capture(new ByteArrayOutputStream(), new ByteArrayOutputStream()),
                        Capture.class);
    }

    private static PrintStream copying(PrintStream original, Function<Capture, ByteArrayOutputStream> copy) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int oneByte) {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                Capture capture = CURRENT.get();
                if (capture != null) {
                    copy.apply(capture).write(bytes, offset, length);
                }
                original.write(bytes, offset, length);
            }
        });
    }
}

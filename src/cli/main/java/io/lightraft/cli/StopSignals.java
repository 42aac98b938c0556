package io.lightraft.cli;

import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes SIGTERM and SIGINT end the process with exit code 0, because a requested stop is not a failure. The JVM's
 * defaults are 143 and 130. The shutdown hooks run as usual.
 *
 * <p>Every JDK has {@code sun.misc.Signal} (in the module jdk.unsupported), but using it directly causes a compiler
 * warning that can't be suppressed; hence reflection. Halting in a shutdown hook would avoid the class, but would leave
 * behind the temporary files that the JVM deletes after the hooks.
 */
public final class StopSignals {

    private static final Logger log = LoggerFactory.getLogger(StopSignals.class);

    private StopSignals() {}

    public static void exitCleanly() {
        for (String name : new String[] {"TERM", "INT"}) {
            try {
                handle(name);
            } catch (ReflectiveOperationException | RuntimeException e) {
                log.debug("Can't handle SIG{}; the JVM's default exit code applies", name, e);
            }
        }
    }

    private static void handle(String name) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        Object exit = Proxy.newProxyInstance(
                StopSignals.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                    if (method.getName().equals("handle")) {
                        System.exit(0);
                    }
                    return method.getName().equals("hashCode") ? 0 : null;
                });
        signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance(name), exit);
    }
}

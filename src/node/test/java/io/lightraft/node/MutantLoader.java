package io.lightraft.node;

import io.lightraft.Sources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Loads a second copy of the project with a bug planted in it. One source file is changed and compiled in memory. This
 * loader also loads all other classes of the project, so the bug is invisible outside it.
 */
public final class MutantLoader extends ClassLoader {

    /** A kind of run of the {@link Simulation}. */
    enum Episode {
        PLAIN("episode"),
        WITH_POISON("episodeWithPoison"),
        WITH_LEASES("episodeWithLeases");

        private final String method;

        Episode(String method) {
            this.method = method;
        }

        private void run(ClassLoader loader, long seed) {
            try {
                Class<?> simulation = loader.loadClass(Simulation.class.getName());
                ReflectionSupport.invokeMethod(simulation.getMethod(method, long.class), null, seed);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** A test without parameters or setup. */
    record Script(String testClass, String method) {

        void run(ClassLoader loader) throws ReflectiveOperationException {
            Class<?> tests = loader.loadClass(testClass);
            ReflectionSupport.invokeMethod(tests.getDeclaredMethod(method), ReflectionSupport.newInstance(tests));
        }
    }

    private static final String PROJECT = "io.lightraft.";

    private final Map<String, byte[]> changed;

    private MutantLoader(Map<String, byte[]> changed) {
        super(MutantLoader.class.getClassLoader());
        this.changed = changed;
    }

    public static MutantLoader of(String source, String original, String replacement) {
        try {
            return new MutantLoader(compile(source, plant(source, original, replacement)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes the classes of a changed source file to a directory. Another process can put that directory on its class
     * path, ahead of the project's own classes.
     */
    public static void write(Path directory, String source, String original, String replacement) throws IOException {
        for (Map.Entry<String, byte[]> changed :
                compile(source, plant(source, original, replacement)).entrySet()) {
            Path file = directory.resolve(changed.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, changed.getValue());
        }
    }

    /**
     * Returns the text of a source file with a bug planted in it.
     *
     * @param source the file, below the project's main sources
     * @param original the text to replace; must occur in the file exactly once
     */
    public static String plant(String source, String original, String replacement) {
        try {
            String text = Files.readString(Sources.file(source));
            int at = text.indexOf(original);
            if (at < 0 || text.indexOf(original, at + 1) >= 0) {
                throw new AssertionError(
                        "not exactly once in " + source + ", where the bug is to be planted: " + original);
            }
            return text.replace(original, replacement);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asserts that an episode fails with the bug, and passes without it. Returns that failure. */
    AssertionError assertCaught(String bug, Episode episode, int maxSeed) {
        for (long seed = 1; seed <= maxSeed; seed++) {
            try {
                episode.run(this, seed);
            } catch (AssertionError caught) {
                episode.run(getParent(), seed);
                System.out.printf(
                        "%s: caught by seed %d: %s%n",
                        bug,
                        seed,
                        String.valueOf(caught.getMessage()).lines().findFirst().orElse(""));
                return caught;
            }
        }
        throw new AssertionError("no seed up to " + maxSeed + " catches " + bug);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null && name.startsWith(PROJECT)) {
                loaded = define(name);
            }
            return loaded == null ? super.loadClass(name, resolve) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = changed.get(name);
        if (bytes == null) {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                bytes = in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    private static Map<String, byte[]> compile(String source, String text) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter problems = new StringWriter();
        Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavaFileObject unit =
                    new SimpleJavaFileObject(
                            URI.create("string:///" + PROJECT.replace('.', '/') + source), JavaFileObject.Kind.SOURCE) {
                        @Override
                        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                            return text;
                        }
                    };
            List<String> options = List.of("-proc:none", "-classpath", System.getProperty("java.class.path"));
            if (!compiler.getTask(problems, inMemory(files, classes), null, options, null, List.of(unit))
                    .call()) {
                throw new AssertionError("the bug does not compile: " + problems);
            }
        }
        Map<String, byte[]> bytes = new HashMap<>();
        classes.forEach((name, out) -> bytes.put(name, out.toByteArray()));
        return bytes;
    }

    private static JavaFileManager inMemory(StandardJavaFileManager files, Map<String, ByteArrayOutputStream> classes) {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
                return new SimpleJavaFileObject(URI.create("memory:///" + className.replace('.', '/')), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        ByteArrayOutputStream out = new ByteArrayOutputStream();
                        classes.put(className, out);
                        return out;
                    }
                };
            }
        };
    }
}

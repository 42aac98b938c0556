package io.lightraft.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.common.NodeId;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;
import kotlin.Unit;
import okhttp3.HttpUrl;
import okio.Buffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class path of an application that uses the starter, and has not added the AWS SDK. */
class WithoutSdkTests {

    @ParameterizedTest
    @ValueSource(strings = {"open", "openLate"})
    void foldersWorkAndS3NamesTheDependencies(String method, @TempDir Path directory) throws Exception {
        URL[] classPath = Stream.of(NodeId.class, Places.class, HttpUrl.class, Buffer.class, Unit.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            try (AutoCloseable folder = open(loader, method, directory.toString())) {
                assertThat(folder).hasToString(directory.toString());
            }
            assertThatThrownBy(() -> open(loader, method, "s3://shop"))
                    .isInstanceOf(InvocationTargetException.class)
                    .cause()
                    .hasMessageContainingAll("software.amazon.awssdk:s3", "software.amazon.awssdk:sts");
        }
    }

    private static AutoCloseable open(ClassLoader loader, String method, String to) throws Exception {
        Class<?> type = loader.loadClass(PlaceSettings.class.getName());
        Object settings = type.getConstructor(String.class, String.class, String.class, Path.class)
                .newInstance(to, "http://127.0.0.1:1", null, null);
        return (AutoCloseable)
                loader.loadClass(Places.class.getName()).getMethod(method, type).invoke(null, settings);
    }
}

package io.lightraft.embedded;

import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.convert.ApplicationConversionService;

/** Binds properties as an application does. */
final class BoundProperties {

    private BoundProperties() {}

    static LightraftProperties of(Map<String, String> properties) {
        // Without an initializer of editors, all binders share one converter, which is not thread-safe.
        Binder binder = new Binder(
                List.of(new MapConfigurationPropertySource(properties)),
                null,
                ApplicationConversionService.getSharedInstance(),
                editors -> {});
        return binder.bindOrCreate("lightraft", LightraftProperties.class);
    }
}

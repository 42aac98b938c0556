package io.lightraft.jdbc.spring;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Sets Spring Boot's defaults for a data source with Lightraft's URL. It is a listener because Boot 3 and 4 share no
 * interface for processing the environment. Without an order it runs after the application's properties are read.
 */
public final class BootDefaults implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        LateUrls.addDefaults(event.getEnvironment(), event.getSpringApplication());
    }
}

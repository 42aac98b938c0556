package io.lightraft.app;

import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;

/** Refreshes the Spring contexts that are part of a node, and not of the program around it. */
public final class InnerContexts {

    private InnerContexts() {}

    /**
     * Refreshes and starts a context. It ignores {@code spring.context.exit} and {@code spring.context.checkpoint}, which
     * are set for the whole JVM but meant for the application's own context.
     */
    public static void refresh(GenericApplicationContext context) {
        DefaultLifecycleProcessor processor = new DefaultLifecycleProcessor() {
            @Override
            public void onRefresh() {
                try {
                    start();
                } catch (RuntimeException e) {
                    stop(); // a context whose refresh failed doesn't stop the beans that have started
                    throw e;
                }
            }
        };
        processor.setBeanFactory(context.getBeanFactory());
        context.getBeanFactory().registerSingleton(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, processor);
        context.refresh();
    }
}

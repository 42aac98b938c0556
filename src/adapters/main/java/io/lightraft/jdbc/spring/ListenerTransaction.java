package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.changes.ChangeBatch;
import java.sql.Connection;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/**
 * The transaction of a named {@code @Transactional} listener. It begins before the method is called, which then joins
 * it. So storing the position is its first statement, and every exception rolls it back, also a checked one.
 */
final class ListenerTransaction {

    private final PlatformTransactionManager manager;
    private final DefaultTransactionDefinition definition;
    private final DataSource source;

    interface Work {
        void run() throws Exception;
    }

    private ListenerTransaction(PlatformTransactionManager manager, TransactionAttribute attribute, DataSource source) {
        this.manager = manager;
        definition = new DefaultTransactionDefinition(attribute);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        this.source = source instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : source;
    }

    /** Returns null if the method has no transaction that can write. */
    static @Nullable ListenerTransaction of(
            ListenerMethod method, DataSource source, ConfigurableListableBeanFactory beans) {
        AnnotationTransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);
        annotations.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
        TransactionAttribute attribute = annotations.getTransactionAttribute(method.declared, method.type);
        if (attribute == null || attribute.isReadOnly()) {
            return null;
        }
        return switch (attribute.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_REQUIRED, TransactionDefinition.PROPAGATION_MANDATORY -> {
                if (!(manager(attribute, beans) instanceof PlatformTransactionManager manager)) {
                    throw method.invalid("reactive transaction managers are not supported");
                }
                ListenerTransaction transaction = new ListenerTransaction(manager, attribute, source);
                transaction.check(method);
                yield transaction;
            }
            case TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NESTED ->
                throw method.invalid("its transaction must also store the consumer's position. Use the default"
                        + " propagation of @Transactional");
            default -> null;
        };
    }

    private static TransactionManager manager(TransactionAttribute attribute, BeanFactory beans) {
        String qualifier = attribute.getQualifier();
        if (qualifier != null && StringUtils.hasText(qualifier)) {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        }
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfAvailable();
        return configurer != null
                ? configurer.annotationDrivenTransactionManager()
                : beans.getBean(TransactionManager.class);
    }

    /** With another database's transaction manager, the position would be committed before the method has run. */
    private void check(ListenerMethod method) {
        new TransactionTemplate(manager, definition).executeWithoutResult(status -> {
            if (!TransactionSynchronizationManager.hasResource(source)) {
                throw method.invalid("its transaction manager doesn't use Lightraft's DataSource. Name one that does"
                        + " in @Transactional, or move the transaction into a bean that the listener calls");
            }
        });
    }

    /** Marks the batch as consumed and does the work: both, or neither. */
    void run(ChangeBatch batch, Work work) throws Exception {
        TransactionStatus status = manager.getTransaction(definition);
        try {
            Connection connection = DataSourceUtils.getConnection(source);
            try {
                batch.consumed(connection);
            } finally {
                DataSourceUtils.releaseConnection(connection, source);
            }
            work.run();
        } catch (Exception | Error e) {
            try {
                manager.rollback(status);
            } catch (RuntimeException failedRollback) {
                e.addSuppressed(failedRollback);
            }
            throw e;
        }
        manager.commit(status);
    }
}

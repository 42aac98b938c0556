package io.lightraft.jdbc.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Calls a bean's method for each row that is inserted, updated or deleted, in commit order and on a thread of its own.
 * The method takes a {@link io.lightraft.jdbc.changes.Change}, or a {@code List<Change>} for batches. If it throws, it
 * is called again with the same change. Changes without a row go to {@link OnReset}.
 *
 * <p>With a {@link #consumer} and {@code @Transactional}, the method's writes happen exactly once per change.
 */
@Documented
@Reflective
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface OnChange {

    /** The tables. They are watched when the application starts. May contain {@code ${…}} placeholders. */
    String[] value();

    /**
     * The name under which the cluster stores the listener's position. With a name, one instance of the application
     * gets each change, including those made while none was running. Without one, every instance gets the changes made
     * while it runs. May contain {@code ${…}} placeholders.
     */
    String consumer() default "";
}

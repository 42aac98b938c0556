package io.lightraft.jdbc.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Calls a method when an {@link OnChange} method of the same bean has to read its table again: rows have changed that
 * the feed doesn't list, or the columns have. For a listener without a consumer name, the application's start counts
 * too. The method takes no argument, or the {@link io.lightraft.jdbc.changes.Change}. It runs on that listener's
 * thread, between its other calls.
 */
@Documented
@Reflective
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface OnReset {

    /** The tables; by default all that the bean listens to. May contain {@code ${…}} placeholders. */
    String[] value() default {};

    /**
     * Whether a listener's consumer name begins with a reset when it is new, once in the cluster. Use it to build a copy
     * of the rows that exist already.
     */
    boolean initial() default false;
}

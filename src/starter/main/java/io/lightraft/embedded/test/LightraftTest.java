package io.lightraft.embedded.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Runs a test with its own empty node, and nothing else of the application. {@code DataSource}, {@code JdbcTemplate},
 * {@code JdbcClient} and transactions can be injected. Use {@code @Import} to add the classes under test.
 *
 * <pre>{@code
 * @LightraftTest
 * @Import(Fruits.class)
 * class FruitsTests {
 *     @Test
 *     void anAppleIsFound(@Autowired Fruits fruits, @Autowired JdbcClient db) { … }
 * }
 * }</pre>
 *
 * <p>A {@code @SpringBootTest} doesn't need this annotation: each of its contexts gets such a node anyway.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(SpringExtension.class)
@ContextConfiguration(classes = NodeOnly.class, initializers = ConfigDataApplicationContextInitializer.class)
public @interface LightraftTest {}

package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.keys.CachedDraws;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.hibernate.MappingException;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.id.IntegralDataTypeHolder;
import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps uncommitted values of sequences out of Hibernate's optimizers, which share a block of ids among all transactions. Such
 * a value serves as one id instead. See {@link CachedDraws}.
 */
final class IdBlocks {

    /** Leaves the optimizer before it has kept the value. */
    private static final class Uncommitted extends RuntimeException {
        private final Number id;

        Uncommitted(Number id) {
            super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
            this.id = id;
        }
    }

    private record OnlyCommitted(AccessCallback sequence) implements AccessCallback {
        @Override
        public IntegralDataTypeHolder getNextValue() {
            CachedDraws.Drawn<IntegralDataTypeHolder> drawn = CachedDraws.watch(sequence::getNextValue);
            if (!drawn.isCommitted()) {
                throw new Uncommitted(drawn.value().makeValue());
            }
            return drawn.value();
        }

        @Override
        public @Nullable String getTenantIdentifier() {
            return sequence.getTenantIdentifier();
        }
    }

    private IdBlocks() {}

    static void guard(SessionFactoryImplementor factory) {
        factory.getMappingMetamodel().forEachEntityDescriptor(entity -> {
            if (entity.getGenerator() instanceof SequenceStyleGenerator generator && drawsIds(generator)) {
                setOptimizer(generator, guarded(generator.getOptimizer()));
            }
        });
    }

    /** The values of hi/lo are numbers of blocks. Entities may share a generator, which is guarded once. */
    private static boolean drawsIds(SequenceStyleGenerator generator) {
        Optimizer optimizer = generator.getOptimizer();
        return generator.getDatabaseStructure().isPhysicalSequence()
                && !Proxy.isProxyClass(optimizer.getClass())
                && (optimizer.applyIncrementSizeToSourceValues() || optimizer.getIncrementSize() <= 1);
    }

    /** Returns a proxy, because the interface differs between Hibernate's releases. */
    private static Optimizer guarded(Optimizer optimizer) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                return method.getName().equals("generate")
                        ? optimizer.generate(new OnlyCommitted((AccessCallback) arguments[0]))
                        : method.invoke(optimizer, arguments);
            } catch (Uncommitted e) {
                return e.id;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (Optimizer)
                Proxy.newProxyInstance(Optimizer.class.getClassLoader(), new Class<?>[] {Optimizer.class}, handler);
    }

    /** Hibernate has no hook by which a dialect could choose the optimizer. */
    private static void setOptimizer(SequenceStyleGenerator generator, Optimizer optimizer) {
        try {
            Field field = SequenceStyleGenerator.class.getDeclaredField("optimizer");
            field.setAccessible(true);
            field.set(generator, optimizer);
        } catch (ReflectiveOperationException e) {
            throw new MappingException(
                    "Lightraft's dialect doesn't support the sequences of this release of Hibernate", e);
        }
    }
}

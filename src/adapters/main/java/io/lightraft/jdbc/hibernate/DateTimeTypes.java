package io.lightraft.jdbc.hibernate;

import java.lang.System.Logger.Level;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.boot.registry.classloading.spi.ClassLoaderService;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.LocalDateJavaType;
import org.hibernate.type.descriptor.java.LocalDateTimeJavaType;
import org.hibernate.type.descriptor.java.LocalTimeJavaType;
import org.hibernate.type.descriptor.java.OffsetTimeJavaType;
import org.hibernate.type.descriptor.jdbc.DateJdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.TimeJdbcType;
import org.hibernate.type.descriptor.jdbc.TimestampJdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.hibernate.type.internal.BasicTypeImpl;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Hands java.time values to the driver as they are. Through {@link java.sql.Timestamp}, a LocalDateTime would become an
 * instant, which the driver writes in another zone. Hibernate's own types for this have type codes that its date
 * arithmetic doesn't know; these have the standard codes.
 *
 * <p>With {@code compatibility=postgresql-15} that holds only for the columns of earlier releases; see {@link TimeBindings}.
 */
final class DateTimeTypes {

    private static final String DIRECT = MappingSettings.JAVA_TIME_USE_DIRECT_JDBC;
    private static final String COMMUNITY_DIALECT = "org/hibernate/community/dialect/SQLiteDialect.class";

    private DateTimeTypes() {}

    static void contribute(TypeContributions contributions, ServiceRegistry services, ConnectionTraits traits) {
        Map<String, Object> settings =
                services.requireService(ConfigurationService.class).getSettings();
        Object setting = settings.get(DIRECT);
        if (setting == null ? mayHaveConvertedValues(services, traits) : !Boolean.parseBoolean(setting.toString())) {
            return;
        }
        TypeConfiguration types = contributions.getTypeConfiguration();
        JdbcTypeRegistry registry = types.getJdbcTypeRegistry();
        register(types, SqlTypes.LOCAL_DATE_TIME, LocalDateTimeJavaType.INSTANCE, setting == null, traits);
        register(types, SqlTypes.LOCAL_DATE, LocalDateJavaType.INSTANCE, setting == null, traits);
        register(types, SqlTypes.LOCAL_TIME, LocalTimeJavaType.INSTANCE, setting == null, traits);
        String storage = String.valueOf(settings.get(MappingSettings.TIMEZONE_DEFAULT_STORAGE));
        Optional<JdbcType> instants = onPostgresql(
                traits, registry, storage.equals("NORMALIZE") ? SqlTypes.TIMESTAMP : SqlTypes.TIMESTAMP_UTC);
        registry.addDescriptor(
                SqlTypes.OFFSET_DATE_TIME, direct(registry, SqlTypes.OFFSET_DATE_TIME, OffsetDateTime.class, instants));
        registry.addDescriptor(
                SqlTypes.ZONED_DATE_TIME, direct(registry, SqlTypes.ZONED_DATE_TIME, ZonedDateTime.class, instants));
        if (traits.isPostgresql()) {
            Optional<JdbcType> inUtc = onPostgresql(traits, registry, SqlTypes.TIMESTAMP_UTC);
            registry.addDescriptor(SqlTypes.INSTANT, direct(registry, SqlTypes.INSTANT, Instant.class, inUtc));
        }
        JdbcType offsetTime = switch (storage) {
            case "NORMALIZE" -> registry.getDescriptor(SqlTypes.TIME);
            case "NORMALIZE_UTC" -> registry.getDescriptor(SqlTypes.TIME_UTC);
            default -> // the direct type keeps the offset
                direct(
                        registry,
                        SqlTypes.OFFSET_TIME,
                        OffsetTime.class,
                        onPostgresql(traits, registry, SqlTypes.TIME_UTC));
        };
        registry.addDescriptor(SqlTypes.OFFSET_TIME, offsetTime);
    }

    /** Returns the type that Hibernate has on PostgreSQL, if the URL asks for that database's behavior. */
    private static Optional<JdbcType> onPostgresql(ConnectionTraits traits, JdbcTypeRegistry registry, int code) {
        JdbcType standard = switch (code) {
            case SqlTypes.TIMESTAMP -> TimestampJdbcType.INSTANCE; // the registry may have this class's by now
            case SqlTypes.TIME -> TimeJdbcType.INSTANCE;
            default -> registry.getDescriptor(code);
        };
        return Optional.of(standard).filter(type -> traits.isPostgresql() && code != SqlTypes.DATE);
    }

    /**
     * Gives an OffsetTime parameter the type of such an attribute. Hibernate would drop its offset, so that it equals
     * no stored value. It registers its own types after {@link #contribute}, so this must be called later.
     */
    static void bindOffsetTimesLikeAttributes(TypeConfiguration types, ServiceRegistry services) {
        Object setting = services.requireService(ConfigurationService.class)
                .getSettings()
                .get(DIRECT);
        if (Boolean.parseBoolean(String.valueOf(setting))) {
            useForParameters(types, SqlTypes.OFFSET_TIME, OffsetTimeJavaType.INSTANCE);
        }
    }

    /**
     * Whether the community dialect may have stored this application's values in another form: shifted to the driver's
     * zone, or as numbers. They must be read as they were written.
     */
    private static boolean mayHaveConvertedValues(ServiceRegistry services, ConnectionTraits traits) {
        boolean converts = traits.millis()
                || !ZoneId.systemDefault().normalized().equals(traits.zone().normalized());
        if (!converts || services.requireService(ClassLoaderService.class).locateResource(COMMUNITY_DIALECT) == null) {
            return false;
        } else if (traits.isPostgresql() && !traits.earlierTimes().exist()) {
            return true; // it makes no difference in a column that says what it holds
        }
        System.getLogger(LightraftDialect.class.getName())
                .log(
                        Level.WARNING,
                        "LocalDateTime values are stored as instants, as the community dialect stored them. Set {0}:"
                                + " false to keep existing data readable, true for a new database.",
                        DIRECT);
        return true;
    }

    /** @param alsoForStandardCode without the setting, Hibernate asks for the standard type code */
    private static <T> void register(
            TypeConfiguration types,
            int code,
            JavaType<T> descriptor,
            boolean alsoForStandardCode,
            ConnectionTraits traits) {
        Class<T> javaType = descriptor.getJavaTypeClass();
        JdbcTypeRegistry registry = types.getJdbcTypeRegistry();
        JdbcType type = direct(
                registry,
                code,
                javaType,
                onPostgresql(traits, registry, registry.getDescriptor(code).getDdlTypeCode()));
        registry.addDescriptor(code, type);
        if (alsoForStandardCode) {
            registry.addDescriptor(type);
        }
        useForParameters(types, code, descriptor);
    }

    /** Sets the type of literals, casts, and parameters that no attribute gives a type. */
    private static <T> void useForParameters(TypeConfiguration types, int code, JavaType<T> descriptor) {
        Class<T> javaType = descriptor.getJavaTypeClass();
        JdbcType type = types.getJdbcTypeRegistry().getDescriptor(code);
        types.getBasicTypeRegistry()
                .register(new BasicTypeImpl<>(descriptor, type), javaType.getSimpleName(), javaType.getName());
    }

    private static JdbcType direct(
            JdbcTypeRegistry registry, int code, Class<?> javaType, Optional<JdbcType> declared) {
        Binding binding = new Binding(javaType, registry.getDescriptor(code), declared);
        return switch (binding.type.getDdlTypeCode()) {
            case Types.DATE -> new Date(binding);
            case Types.TIME, Types.TIME_WITH_TIMEZONE -> new Time(binding);
            default -> new Timestamp(binding);
        };
    }

    /** Whether values of this mapping reach the driver as java.time values without a zone. */
    static boolean isLocal(JdbcMapping mapping) {
        Class<?> javaType = mapping.getJdbcJavaType().getJavaTypeClass();
        return mapping.getJdbcType() instanceof Direct
                && (javaType == LocalDateTime.class || javaType == LocalDate.class || javaType == LocalTime.class);
    }

    /**
     * Hibernate's type that binds one java.time class directly. Other classes are bound in the standard way.
     *
     * @param declared the type for columns that say what they hold
     */
    private record Binding(Class<?> javaType, JdbcType type, Optional<JdbcType> declared) {

        <X> ValueBinder<X> binder(JavaType<X> value) {
            ValueBinder<X> direct = type.getBinder(value);
            return declared.isEmpty()
                    ? direct
                    : new TimeBindings.Binder<>(declared.get().getBinder(value), direct);
        }

        <X> ValueExtractor<X> extractor(JavaType<X> value) {
            ValueExtractor<X> direct = type.getExtractor(value);
            return declared.isEmpty()
                    ? direct
                    : new TimeBindings.Extractor<>(declared.get().getExtractor(value), direct);
        }

        boolean handles(JavaType<?> other) {
            return other.getJavaTypeClass() == javaType;
        }
    }

    private interface Direct {}

    private static final class Timestamp extends TimestampJdbcType implements Direct {

        private final Binding direct;

        Timestamp(Binding direct) {
            this.direct = direct;
        }

        @Override
        public int getDdlTypeCode() {
            return direct.declared.map(JdbcType::getDdlTypeCode).orElse(Types.TIMESTAMP);
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.binder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.extractor(type) : super.getExtractor(type);
        }
    }

    private static final class Date extends DateJdbcType implements Direct {

        private final Binding direct;

        Date(Binding direct) {
            this.direct = direct;
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.binder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.extractor(type) : super.getExtractor(type);
        }
    }

    private static final class Time extends TimeJdbcType implements Direct {

        private final Binding direct;

        Time(Binding direct) {
            this.direct = direct;
        }

        @Override
        public int getDdlTypeCode() {
            return direct.declared.map(JdbcType::getDdlTypeCode).orElse(Types.TIME);
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.binder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.extractor(type) : super.getExtractor(type);
        }
    }
}

package io.lightraft.jdbc.hibernate;

import java.lang.System.Logger.Level;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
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
        register(types, SqlTypes.LOCAL_DATE_TIME, LocalDateTimeJavaType.INSTANCE, setting == null);
        register(types, SqlTypes.LOCAL_DATE, LocalDateJavaType.INSTANCE, setting == null);
        register(types, SqlTypes.LOCAL_TIME, LocalTimeJavaType.INSTANCE, setting == null);
        registry.addDescriptor(
                SqlTypes.OFFSET_DATE_TIME, direct(registry, SqlTypes.OFFSET_DATE_TIME, OffsetDateTime.class));
        registry.addDescriptor(
                SqlTypes.ZONED_DATE_TIME, direct(registry, SqlTypes.ZONED_DATE_TIME, ZonedDateTime.class));
        JdbcType offsetTime = switch (String.valueOf(settings.get(MappingSettings.TIMEZONE_DEFAULT_STORAGE))) {
            case "NORMALIZE" -> registry.getDescriptor(SqlTypes.TIME);
            case "NORMALIZE_UTC" -> registry.getDescriptor(SqlTypes.TIME_UTC);
            default -> direct(registry, SqlTypes.OFFSET_TIME, OffsetTime.class); // keeps the offset
        };
        registry.addDescriptor(SqlTypes.OFFSET_TIME, offsetTime);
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
            TypeConfiguration types, int code, JavaType<T> descriptor, boolean alsoForStandardCode) {
        Class<T> javaType = descriptor.getJavaTypeClass();
        JdbcTypeRegistry registry = types.getJdbcTypeRegistry();
        JdbcType type = direct(registry, code, javaType);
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

    private static JdbcType direct(JdbcTypeRegistry registry, int code, Class<?> javaType) {
        Binding binding = new Binding(javaType, registry.getDescriptor(code));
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

    /** Hibernate's type that binds one java.time class directly. Other classes are bound in the standard way. */
    private record Binding(Class<?> javaType, JdbcType type) {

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
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getBinder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getExtractor(type) : super.getExtractor(type);
        }
    }

    private static final class Date extends DateJdbcType implements Direct {

        private final Binding direct;

        Date(Binding direct) {
            this.direct = direct;
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getBinder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getExtractor(type) : super.getExtractor(type);
        }
    }

    private static final class Time extends TimeJdbcType implements Direct {

        private final Binding direct;

        Time(Binding direct) {
            this.direct = direct;
        }

        @Override
        public <X> ValueBinder<X> getBinder(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getBinder(type) : super.getBinder(type);
        }

        @Override
        public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
            return direct.handles(type) ? direct.type.getExtractor(type) : super.getExtractor(type);
        }
    }
}

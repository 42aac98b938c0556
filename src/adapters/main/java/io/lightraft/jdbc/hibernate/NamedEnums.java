package io.lightraft.jdbc.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.VarcharJdbcType;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.spi.TypeConfiguration;

/** Lets attributes that are mapped to PostgreSQL's enum types use text columns, which hold the constants' names. */
final class NamedEnums {

    private NamedEnums() {}

    static void contribute(TypeConfiguration types, Dialect dialect) {
        for (int code : new int[] {SqlTypes.NAMED_ENUM, SqlTypes.NAMED_ORDINAL_ENUM}) {
            types.getJdbcTypeRegistry().addDescriptor(code, VarcharJdbcType.INSTANCE);
            // An attribute that names PostgreSQLEnumJdbcType bypasses the registry, but still needs a column type.
            types.getDdlTypeRegistry().addDescriptor(new DdlTypeImpl(code, "text", dialect));
        }
    }
}

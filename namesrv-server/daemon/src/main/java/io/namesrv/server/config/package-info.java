/**
 * The settings of the name server: their declaration, how they are loaded, and how they change at run time.
 *
 * <p>{@link ConfigKeys} declares each setting. {@link ConfigLoader} reads the values at startup, {@link NamesrvConfig}
 * passes them to the other packages, and {@link DynamicConfig} applies changes at run time.
 */
@NullMarked
package io.namesrv.server.config;

import org.jspecify.annotations.NullMarked;

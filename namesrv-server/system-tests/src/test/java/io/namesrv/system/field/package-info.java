/**
 * Causes failures in real clusters with traffic. A test fails if an acknowledged message is lost or namesrv logs an
 * error. {@link io.namesrv.system.peers.FieldReport} collects the results.
 *
 * <p>{@code -DbesideApaches=true} repeats the tests with Apache NameServer. {@code UpgradeFieldTest} needs
 * {@code -DearlierRelease=DIR}, the installation of an earlier release.
 */
@NullMarked
package io.namesrv.system.field;

import org.jspecify.annotations.NullMarked;

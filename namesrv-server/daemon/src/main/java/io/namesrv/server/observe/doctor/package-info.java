/**
 * The standing checks, which find risks in the cluster before they cause a failure. {@code StandingChecks} lists
 * them. {@code Inspector} runs the checks and impact analyses on its own thread.
 */
@NullMarked
package io.namesrv.server.observe.doctor;

import org.jspecify.annotations.NullMarked;

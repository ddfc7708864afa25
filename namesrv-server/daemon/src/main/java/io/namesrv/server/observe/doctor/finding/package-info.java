/** The results of the checks: findings with their causes, advice and suggested commands. */
@NullMarked
package io.namesrv.server.observe.doctor.finding;

import org.jspecify.annotations.NullMarked;

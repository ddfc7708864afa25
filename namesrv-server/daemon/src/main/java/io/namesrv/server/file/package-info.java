/** Safe access to files: atomic replacement, locks, reloading after a change, and quarantine of damaged files. */
@NullMarked
package io.namesrv.server.file;

import org.jspecify.annotations.NullMarked;

/** Route and cluster queries of clients: responses, their cache, and watchers that wait for route changes. */
@NullMarked
package io.namesrv.server.request.query;

import org.jspecify.annotations.NullMarked;

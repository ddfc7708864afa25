/** Address views, which give groups of clients other broker addresses than the registered ones. */
@NullMarked
package io.namesrv.server.route.view;

import org.jspecify.annotations.NullMarked;

/** A library for applications: {@link io.namesrv.watch.RouteWatch} delivers route changes to RocketMQ clients. */
package io.namesrv.watch;

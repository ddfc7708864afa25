/**
 * The network layer on Netty. Start at {@code RemotingServer} or {@code RemotingClient}.
 *
 * <p>{@code ConnectionLimitHandler} admits a connection, and {@code ConnectionInitializer} builds its pipeline:
 *
 * <ol>
 *   <li>{@code ProxyProtocolDetector} reads the client's address, if the connection comes from a trusted proxy.
 *   <li>{@code TlsDetector} chooses between TLS and plain text, if TLS is enabled.
 *   <li>{@code ReserveGate} checks the first request, if the connection uses the reserve.
 *   <li>{@code FrameDecoder} splits the bytes into frames, and enforces their limits.
 *   <li>{@code ConnectionHandler} passes each request to the dispatcher.
 * </ol>
 *
 * <p>Responses are encoded before they enter the pipeline. The main supporting classes form these groups:
 *
 * <ul>
 *   <li>Connections: {@code NettyConnection}, {@code OpenConnections}, {@code ConnectionLimiter},
 *       {@code IdleConnectionChecker}, {@code GracefulShutdown}.
 *   <li>Reading: {@code FrameBodyAccumulator}, {@code FrameReadTimeout}, {@code ForeignProtocol}.
 *   <li>Backpressure: {@code InboundScheduler}, {@code FrameThrottle}, {@code CongestionAwareAllocator}.
 *   <li>Writing: {@code ResponseWriter}, {@code FastPathResponseBatch}, {@code PacedExecutor}.
 *   <li>TLS: {@code TlsHandshake}, {@code TlsThreads}.
 *   <li>The client: {@code ClientConnector}, {@code ClientConnection}, {@code PendingRequest}, {@code HostResolver}.
 *   <li>The operating system: {@code Transport}, {@code TcpKeepAlive}, {@code FileDescriptorLimit}.
 * </ul>
 */
@NullMarked
package io.namesrv.remoting.netty;

import org.jspecify.annotations.NullMarked;

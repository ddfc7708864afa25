package io.namesrv.server.protocol;

import io.namesrv.remoting.protocol.FastHeaderParser;
import io.namesrv.remoting.protocol.HeaderCodec;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.MalformedHeaderException;
import io.namesrv.remoting.protocol.PreparedResponse;
import io.namesrv.remoting.protocol.PreparedResponseEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures parsing the header of a route query and encoding the frame of its response. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class CodecBenchmark {
    private final FastHeaderParser headerParser = new FastHeaderParser(HeaderLimits.DEFAULT);
    private final HeaderCodec jsonCodec = HeaderCodec.of(SerializeType.JSON, HeaderLimits.DEFAULT);
    private final HeaderCodec binaryCodec = HeaderCodec.of(SerializeType.ROCKETMQ, HeaderLimits.DEFAULT);
    private final PreparedResponseEncoder responseEncoder = new PreparedResponseEncoder(479);
    private final PreparedResponse response = PreparedResponse.success(new byte[1000]);
    private final ByteBuf out = Unpooled.directBuffer(4096);
    private byte[] json = {};
    private byte[] binary = {};

    @Setup
    public void encodeHeaders() {
        RemotingCommand query = RemotingCommand.request(
                        105, Map.of("topic", "bench-topic-000123", "acceptStandardJsonOnly", "true"))
                .withOpaque(123_456)
                .withVersion(479);
        json = encode(query, jsonCodec);
        binary = encode(query.withSerializeType(SerializeType.ROCKETMQ), binaryCodec);
    }

    private static byte[] encode(RemotingCommand command, HeaderCodec codec) {
        ByteBuf header = Unpooled.buffer();
        codec.encode(command, header);
        byte[] bytes = new byte[header.readableBytes()];
        header.readBytes(bytes);
        return bytes;
    }

    @Benchmark
    public boolean parseJsonFast() {
        return headerParser.parse(SerializeType.JSON, json, json.length);
    }

    @Benchmark
    public boolean parseBinaryFast() {
        return headerParser.parse(SerializeType.ROCKETMQ, binary, binary.length);
    }

    @Benchmark
    public RemotingCommand decodeJson() throws MalformedHeaderException {
        return jsonCodec.decode(json, new byte[0]);
    }

    @Benchmark
    public RemotingCommand decodeBinary() throws MalformedHeaderException {
        return binaryCodec.decode(binary, new byte[0]);
    }

    @Benchmark
    public int encodePreparedResponse() {
        out.clear();
        responseEncoder.write(response, SerializeType.JSON, 123_456, out);
        return out.writerIndex();
    }
}

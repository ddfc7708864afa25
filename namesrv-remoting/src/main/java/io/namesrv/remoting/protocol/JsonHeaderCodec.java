package io.namesrv.remoting.protocol;

import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON header format.
 *
 * <pre>{@code
 * {"code":105,"extFields":{"topic":"T1"},"flag":0,"language":"JAVA","opaque":7,"serializeTypeCurrentRPC":"JSON","version":479}
 * }</pre>
 *
 * <p><b>Decoding:</b> strict JSON within {@link HeaderLimits}. Case, {@code _} and {@code -} do not matter in the names
 * of members, because a client shares the naming strategy of fastjson with its application. The names of ext fields stay
 * unchanged. Unknown members are ignored. If a member occurs several times, the last occurrence with the standard name
 * counts, or else the first occurrence. The members {@code code}, {@code flag}, {@code opaque} and {@code version} must be
 * numbers that fit an {@code int}; a missing or null member counts as 0. If {@code extFields} is null or an empty string, there
 * are no ext fields. Ext field values may be strings, numbers or booleans. Numbers and booleans are converted to text. Fields
 * whose value is null, an object or an array count as missing. Headers are decoded with {@link JsonReader} because
 * fastjson2 accepts true as an integer and does not preserve the text of a number.
 *
 * <p><b>Encoding:</b> the members are written in UTF-8 and in alphabetical order, as in Apache's programs. Members that
 * are null are omitted. A lone surrogate becomes {@code ?}.
 */
final class JsonHeaderCodec implements HeaderCodec {
    private static final List<String> MEMBERS =
            List.of("code", "extFields", "flag", "language", "opaque", "remark", "version");

    private final HeaderLimits limits;

    JsonHeaderCodec(HeaderLimits limits) {
        this.limits = limits;
    }

    @Override
    public RemotingCommand decode(byte[] header, byte[] body) throws MalformedHeaderException {
        try {
            JsonReader json =
                    new JsonReader(header, 0, header.length, limits.jsonMaxDepth(), limits.jsonMaxNumberLength());
            return new Reader(json, new ExtFieldsBuilder(limits)).read(body);
        } catch (JsonFormatException e) {
            throw new MalformedHeaderException("header: " + e.getMessage());
        }
    }

    @Override
    public void encode(RemotingCommand command, ByteBuf out) {
        ascii(out, "{\"code\":");
        ascii(out, Integer.toString(command.code()));
        if (!command.extFields().isEmpty()) {
            ascii(out, ",\"extFields\":{");
            boolean first = true;
            for (Map.Entry<String, String> field : command.extFields().entrySet()) {
                if (!first) {
                    out.writeByte(',');
                }
                first = false;
                string(out, field.getKey());
                out.writeByte(':');
                string(out, field.getValue());
            }
            out.writeByte('}');
        }
        ascii(out, ",\"flag\":");
        ascii(out, Integer.toString(command.flag()));
        ascii(out, ",\"language\":\"");
        ascii(out, command.language().name());
        ascii(out, "\",\"opaque\":");
        ascii(out, Integer.toString(command.opaque()));
        if (command.remark().isPresent()) {
            ascii(out, ",\"remark\":");
            string(out, command.remark().get());
        }
        ascii(out, ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":");
        ascii(out, Integer.toString(command.version()));
        out.writeByte('}');
    }

    private static void ascii(ByteBuf out, String text) {
        ByteBufUtil.writeAscii(out, text);
    }

    private static void string(ByteBuf out, String text) {
        out.writeByte('"');
        int plainStart = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') {
                ByteBufUtil.writeUtf8(out, text, plainStart, i);
                escape(out, c);
                plainStart = i + 1;
            }
        }
        ByteBufUtil.writeUtf8(out, text, plainStart, text.length());
        out.writeByte('"');
    }

    private static void escape(ByteBuf out, char c) {
        switch (c) {
            case '"' -> ascii(out, "\\\"");
            case '\\' -> ascii(out, "\\\\");
            case '\n' -> ascii(out, "\\n");
            case '\r' -> ascii(out, "\\r");
            case '\t' -> ascii(out, "\\t");
            default -> ascii(out, "\\u" + HexFormat.of().toHexDigits(c));
        }
    }

    /** Returns the index of the member that a name means in any spelling, or -1 for an unknown member. */
    static int indexOfMember(String name) {
        int index = MEMBERS.indexOf(name);
        for (int i = 0; index < 0 && i < MEMBERS.size(); i++) {
            index = isSpellingOf(MEMBERS.get(i), name) ? i : -1;
        }
        return index;
    }

    private static boolean isSpellingOf(String member, String name) {
        int matched = 0;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            // The bit 0x20 converts an ASCII letter to lower case.
            if (c != '_'
                    && c != '-'
                    && (matched == member.length() || (c | 0x20) != (member.charAt(matched++) | 0x20))) {
                return false;
            }
        }
        return matched == member.length();
    }

    /** Decodes one header. */
    private static final class Reader {
        private final JsonReader json;
        private final ExtFieldsBuilder fields;
        private int code;
        private int opaque;
        private int flag;
        private int version;
        private LanguageCode language = LanguageCode.JAVA;
        private @Nullable String remark;

        /** One bit for each member that has occurred. */
        private int seenMembers;

        Reader(JsonReader json, ExtFieldsBuilder fields) {
            this.json = json;
            this.fields = fields;
        }

        RemotingCommand read(byte[] body) {
            json.beginObject();
            while (json.nextMember()) {
                member(json.name());
            }
            json.end();
            return fields.toCommand(SerializeType.JSON, code, language, version, opaque, flag, remark, body);
        }

        private void member(String name) {
            int index = indexOfMember(name);
            if (index < 0 || ((seenMembers & 1 << index) != 0 && !MEMBERS.contains(name))) {
                json.skip();
                return;
            }
            seenMembers |= 1 << index;
            switch (MEMBERS.get(index)) {
                case "code" -> code = integer();
                case "opaque" -> opaque = integer();
                case "flag" -> flag = integer();
                case "version" -> version = integer();
                case "language" -> language = language();
                case "remark" -> remark = text();
                case "extFields" -> extFields();
                default -> throw new AssertionError(name);
            }
        }

        private void extFields() {
            fields.reset();
            if (!json.atObject() && (json.tryNull() || json.stringOrText().isEmpty())) {
                return;
            }
            json.beginObject();
            while (json.nextMember()) {
                if (fields.isDefective()) {
                    json.skip();
                } else {
                    fields.put(json.name(), text());
                }
            }
        }

        private int integer() {
            return json.tryNull() ? 0 : json.intValue();
        }

        /** Reads the language, given as a name or as the number that binary headers use. */
        private LanguageCode language() {
            if (json.atObject() || json.atArray()) {
                json.skip();
                return LanguageCode.OTHER;
            }
            String text = text();
            if (text == null) {
                return LanguageCode.JAVA;
            }
            boolean numeric = text.length() == 1 || text.length() == 2;
            numeric &= text.chars().allMatch(c -> c >= '0' && c <= '9');
            return numeric ? LanguageCode.ofCode(Integer.parseInt(text)) : LanguageCode.ofName(text);
        }

        /** Reads a string, number or boolean as text. Returns null if the value is null, an object or an array. */
        private @Nullable String text() {
            if (json.atObject() || json.atArray()) {
                json.skip();
                return null;
            }
            return json.tryNull() ? null : json.stringOrText();
        }
    }
}

package io.minikafka.formats.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.JavaFeaturesProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.util.JsonEnumvalueOptionsProto;
import com.google.protobuf.util.JsonOptionsProto;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files that clients import without registering them. Those that the library lacks have only names, types and numbers. */
final class BuiltInImports {
    private static final String GOOGLE = "syntax = 'proto3'; package google.type; ";
    private static final String CONFLUENT = "syntax = 'proto3'; package confluent.type; ";
    private static final String OPTIONS = "import 'google/protobuf/descriptor.proto'; ";
    private static final String FEATURES = "package pb; " + OPTIONS + "extend google.protobuf.FeatureSet ";

    private BuiltInImports() {}

    /** The files that declare types for records. */
    static Stream<String> names() {
        Stream<String> common = Stream.of(
                        "calendar_period color date datetime dayofweek decimal expr fraction interval latlng",
                        "localized_text money month phone_number postal_address quaternion timeofday")
                .flatMap(names -> Stream.of(names.split(" ", -1)))
                .map(name -> "google/type/" + name + ".proto");
        Stream<String> confluent =
                Stream.of("confluent/meta.proto", "confluent/type/decimal.proto", "confluent/type/variant.proto");
        return Stream.of(ofLibrary().map(FileDescriptor::getName), common, confluent)
                .flatMap(names -> names);
    }

    private static Stream<FileDescriptor> ofLibrary() {
        return Stream.of(
                AnyProto.getDescriptor(),
                ApiProto.getDescriptor(),
                DescriptorProtos.getDescriptor(),
                DurationProto.getDescriptor(),
                EmptyProto.getDescriptor(),
                FieldMaskProto.getDescriptor(),
                JavaFeaturesProto.getDescriptor(),
                JsonEnumvalueOptionsProto.getDescriptor(),
                JsonOptionsProto.getDescriptor(),
                SourceContextProto.getDescriptor(),
                StructProto.getDescriptor(),
                TimestampProto.getDescriptor(),
                TypeProto.getDescriptor(),
                WrappersProto.getDescriptor());
    }

    static Optional<FileDescriptor> find(String name) {
        return ofLibrary()
                .filter(file -> file.getName().equals(name))
                .findFirst()
                .or(() -> Optional.ofNullable(text(name))
                        .map(text -> ProtobufFormat.parseValid(text, Map.of(), ParseMode.REFERENCE, HeapUse.unlimited())
                                .file()));
    }

    private static String text(String name) {
        return switch (name) {
            case "google/type/calendar_period.proto" ->
                GOOGLE
                        + enumeration(
                                "CalendarPeriod",
                                "CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR");
            case "google/type/color.proto" ->
                GOOGLE + "import 'google/protobuf/wrappers.proto';"
                        + message("Color", "float red green blue, google.protobuf.FloatValue alpha");
            case "google/type/date.proto" -> GOOGLE + message("Date", "int32 year month day");
            case "google/type/datetime.proto" ->
                GOOGLE + "import 'google/protobuf/duration.proto'; message DateTime {"
                        + fields("int32 year month day hours minutes seconds nanos")
                        + "oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; } }"
                        + message("TimeZone", "string id version");
            case "google/type/dayofweek.proto" ->
                GOOGLE
                        + enumeration(
                                "DayOfWeek",
                                "DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY");
            case "google/type/decimal.proto" -> GOOGLE + message("Decimal", "string value");
            case "google/type/expr.proto" -> GOOGLE + message("Expr", "string expression title description location");
            case "google/type/fraction.proto" -> GOOGLE + message("Fraction", "int64 numerator denominator");
            case "google/type/interval.proto" ->
                GOOGLE + "import 'google/protobuf/timestamp.proto';"
                        + message("Interval", "google.protobuf.Timestamp start_time end_time");
            case "google/type/latlng.proto" -> GOOGLE + message("LatLng", "double latitude longitude");
            case "google/type/localized_text.proto" -> GOOGLE + message("LocalizedText", "string text language_code");
            case "google/type/money.proto" ->
                GOOGLE + message("Money", "string currency_code, int64 units, int32 nanos");
            case "google/type/month.proto" ->
                GOOGLE
                        + enumeration(
                                "Month",
                                "MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER");
            case "google/type/phone_number.proto" ->
                GOOGLE + "message PhoneNumber {" + message("ShortCode", "string region_code number")
                        + "oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; }";
            case "google/type/postal_address.proto" ->
                GOOGLE
                        + message(
                                "PostalAddress",
                                "int32 revision, string region_code language_code postal_code sorting_code "
                                        + "administrative_area locality sublocality, repeated:string address_lines recipients, string organization");
            case "google/type/quaternion.proto" -> GOOGLE + message("Quaternion", "double x y z w");
            case "google/type/timeofday.proto" -> GOOGLE + message("TimeOfDay", "int32 hours minutes seconds nanos");
            case "confluent/type/decimal.proto", "confluent/types/decimal.proto" ->
                CONFLUENT + message("Decimal", "bytes value, uint32 precision, int32 scale");
            case "confluent/type/variant.proto" -> CONFLUENT + message("Variant", "bytes metadata value");
            case "confluent/meta.proto" ->
                "syntax = 'proto3'; package confluent; " + OPTIONS
                        + message(
                                "Meta",
                                "string doc, map<string,string> params, repeated:string tags, repeated:Rule rules")
                        + message("Rule", "string name doc expr sql")
                        + meta("File", "file") + meta("Message", "message") + meta("Field", "field")
                        + meta("Enum", "enum") + meta("EnumValue", "enum_value");
            case "google/protobuf/cpp_features.proto" ->
                FEATURES + "{ optional CppFeatures cpp = 1000; } message CppFeatures {"
                        + fields(
                                "optional:bool legacy_closed_enum, optional:StringType string_type, optional:bool enum_name_uses_string_view")
                        + enumeration("StringType", "STRING_TYPE_UNKNOWN VIEW CORD STRING") + "}";
            case "google/protobuf/go_features.proto" ->
                FEATURES + "{ optional GoFeatures go = 1002; } message GoFeatures {"
                        + fields(
                                "optional:bool legacy_unmarshal_json_enum, optional:APILevel api_level, optional:StripEnumPrefix strip_enum_prefix")
                        + enumeration("APILevel", "API_LEVEL_UNSPECIFIED API_OPEN API_HYBRID API_OPAQUE")
                        + enumeration(
                                "StripEnumPrefix",
                                "STRIP_ENUM_PREFIX_UNSPECIFIED STRIP_ENUM_PREFIX_KEEP STRIP_ENUM_PREFIX_GENERATE_BOTH STRIP_ENUM_PREFIX_STRIP")
                        + "}";
            default -> null;
        };
    }

    private static String message(String name, String groups) {
        return "message " + name + " {" + fields(groups) + "}";
    }

    /** Each group is a type and names. The fields are numbered from 1. */
    private static String fields(String groups) {
        List<String> fields = new ArrayList<>();
        for (String group : groups.split(", ", -1)) {
            String[] words = group.split(" ", -1);
            Stream.of(words)
                    .skip(1)
                    .forEach(name ->
                            fields.add(words[0].replace(':', ' ') + " " + name + " = " + (fields.size() + 1) + ";"));
        }
        return String.join("", fields);
    }

    private static String enumeration(String name, String values) {
        String[] names = values.split(" ", -1);
        return IntStream.range(0, names.length)
                .mapToObj(i -> names[i] + " = " + i + ";")
                .collect(Collectors.joining("", "enum " + name + " {", "}"));
    }

    private static String meta(String options, String field) {
        return "extend google.protobuf." + options + "Options { Meta " + field + "_meta = 1088; }";
    }
}

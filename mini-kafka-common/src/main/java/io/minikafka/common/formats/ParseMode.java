package io.minikafka.common.formats;

/** What a schema is parsed for. */
public enum ParseMode {
    /** It describes records. Protobuf's message indexes count the messages that the text declares. */
    RECORDS,

    /** It describes the records of an id from release 8d47a080, whose message indexes also count the entry of each {@code map} field. */
    OLD_RECORDS,

    /** Another schema refers to it. It was checked when it was registered, so a format may leave out what only records need. */
    REFERENCE;

    /** The mode for the records of an id, of which the registry says whether it has {@code declaredIndexes}. */
    public static ParseMode ofRecords(SchemaType type, boolean declaredIndexes) {
        return type == SchemaType.PROTOBUF && !declaredIndexes ? OLD_RECORDS : RECORDS;
    }
}

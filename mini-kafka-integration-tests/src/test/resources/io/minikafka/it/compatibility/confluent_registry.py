"""Writes an order to each of the topics PREFIX-FORMAT, or prints their first COUNT orders: ADDRESS PREFIX [COUNT]."""
import json
import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, text_format

AVRO = {"type": "record", "name": "Order", "fields": [{"name": "customer", "type": "string"}, {"name": "count", "type": "int"}]}
JSON = {"type": "object", "title": "Order", "properties": {"customer": {"type": "string"}, "count": {"type": "integer"}}}
PROTO = """name: "shop/order.proto" package: "shop" syntax: "proto3" message_type { name: "Order"
    field { name: "customer" number: 1 label: LABEL_OPTIONAL type: TYPE_STRING }
    field { name: "count" number: 2 label: LABEL_OPTIONAL type: TYPE_INT32 } }"""

address, prefix, *count = sys.argv[1:]
registry = SchemaRegistryClient({"url": "http://" + address})
descriptor = text_format.Parse(PROTO, descriptor_pb2.FileDescriptorProto())
Order = message_factory.GetMessageClass(
    descriptor_pool.Default().AddSerializedFile(descriptor.SerializeToString()).message_types_by_name["Order"])


def write():
    order = {"customer": "Python", "count": 1}
    producer = Producer({"bootstrap.servers": address})
    for name, serializer, value in [("avro", AvroSerializer(registry, json.dumps(AVRO)), order),
                                    ("protobuf", ProtobufSerializer(Order, registry), Order(**order)),
                                    ("json", JSONSerializer(json.dumps(JSON), registry), order)]:
        topic = f"{prefix}-{name}"
        producer.produce(topic, serializer(value, SerializationContext(topic, MessageField.VALUE)))
    assert producer.flush(50) == 0


def read(records):
    consumer = Consumer({"bootstrap.servers": address, "group.id": prefix, "enable.auto.commit": False})
    for name, deserializer in [("avro", AvroDeserializer(registry)),
                               ("protobuf", ProtobufDeserializer(Order, schema_registry_client=registry)),
                               ("json", JSONDeserializer(None, schema_registry_client=registry))]:
        topic = f"{prefix}-{name}"
        consumer.assign([TopicPartition(topic, 0, 0)])
        for message in consumer.consume(records, 50):
            order = deserializer(message.value(), SerializationContext(topic, MessageField.VALUE))
            print(name, *((order.customer, order.count) if name == "protobuf" else (order["customer"], order["count"])))
    consumer.close()


if count:
    read(int(count[0]))
else:
    write()

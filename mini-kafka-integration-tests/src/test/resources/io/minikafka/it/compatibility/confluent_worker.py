"""A consumer with librdkafka's default fetching and commits. Arguments: address, group, topic, protocol, seconds for each
record, and what to do at the value "poison": process, hang or crash."""
import os
import sys
import threading
import time

from confluent_kafka import Consumer

address, group, topic, protocol, seconds, at_poison = sys.argv[1:]
consumer = Consumer({
    "bootstrap.servers": address, "group.id": group, "group.protocol": protocol, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
while True:
    record = consumer.poll(1)
    if record is None or record.error():
        continue
    if record.value() == b"poison" and at_poison == "hang":
        threading.Event().wait()
    if record.value() == b"poison" and at_poison == "crash":
        os._exit(1)  # closing would commit the record
    time.sleep(float(seconds))

// Writes an order to each of the topics PREFIX-FORMAT, or prints their first COUNT orders: LIBRARY ADDRESS PREFIX [COUNT].
const { createRequire } = require('node:module')
const { Kafka, logLevel } = require('kafkajs')

const AVRO = { type: 'record', name: 'Order', fields: [{ name: 'customer', type: 'string' }, { name: 'count', type: 'int' }] }
const JSON_SCHEMA = { type: 'object', title: 'Order', properties: { customer: { type: 'string' }, count: { type: 'integer' } } }
const PROTO = 'syntax = "proto3"; package shop; message Order { string customer = 1; int32 count = 2; }'
const FORMATS = ['avro', 'protobuf', 'json']

/** Avro and JSON take the latest version, as this library does for plain objects. Protobuf registers its descriptor. */
function confluent(url) {
  const library = require('@confluentinc/schemaregistry')
  const itsRequire = createRequire(require.resolve('@confluentinc/schemaregistry'))
  const { create, createFileRegistry } = itsRequire('@bufbuild/protobuf')
  const { FileDescriptorProtoSchema } = itsRequire('@bufbuild/protobuf/wkt')
  const client = new library.SchemaRegistryClient({ baseURLs: [url] })
  const VALUE = library.SerdeType.VALUE
  const field = [{ name: 'customer', number: 1, label: 1, type: 9 }, { name: 'count', number: 2, label: 1, type: 5 }]
      .map(one => ({ ...one, jsonName: one.name }))
  const file = create(FileDescriptorProtoSchema, {
    name: 'order.proto', package: 'shop', syntax: 'proto3', messageType: [{ name: 'Order', field }],
  })
  const Order = createFileRegistry(file, () => undefined).getMessage('shop.Order')
  const names = { avro: 'Avro', protobuf: 'Protobuf', json: 'Json' }
  return {
    async encode(format, topic, order) {
      if (format === 'protobuf') {
        const serializer = new library.ProtobufSerializer(client, VALUE, { autoRegisterSchemas: true })
        serializer.registry.add(Order)
        return serializer.serialize(topic, create(Order, order))
      }
      const schema = format === 'avro' ? { schemaType: 'AVRO', schema: JSON.stringify(AVRO) }
        : { schemaType: 'JSON', schema: JSON.stringify(JSON_SCHEMA) }
      await client.register(`${topic}-value`, schema, false)
      return new library[`${names[format]}Serializer`](client, VALUE, { useLatestVersion: true }).serialize(topic, order)
    },
    decode: (format, topic, bytes) => new library[`${names[format]}Deserializer`](client, VALUE, {}).deserialize(topic, bytes),
  }
}

function kafkajs(url) {
  const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry')
  const registry = new SchemaRegistry({ host: url })
  const texts = { avro: JSON.stringify(AVRO), protobuf: PROTO, json: JSON.stringify(JSON_SCHEMA) }
  return {
    async encode(format, topic, order) {
      const { id } = await registry.register({ type: format.toUpperCase(), schema: texts[format] }, { subject: `${topic}-value` })
      return registry.encode(id, order)
    },
    decode: (format, topic, bytes) => registry.decode(bytes),
  }
}

async function write(kafka, library, prefix, order) {
  const producer = kafka.producer()
  await producer.connect()
  for (const format of FORMATS) {
    const topic = `${prefix}-${format}`
    await producer.send({ topic, messages: [{ value: await library.encode(format, topic, order) }] })
  }
  await producer.disconnect()
}

async function read(kafka, library, prefix, group, count) {
  const consumer = kafka.consumer({ groupId: `${prefix}-${group}`, maxWaitTimeInMs: 100 })
  await consumer.connect()
  await consumer.subscribe({ topics: FORMATS.map(format => `${prefix}-${format}`), fromBeginning: true })
  const found = []
  await new Promise(resolve => consumer.run({
    eachMessage: async ({ topic, message }) => {
      if (Number(message.offset) < count && found.push({ topic, message }) === FORMATS.length * count) resolve()
    },
  }))
  await consumer.disconnect()
  for (const { topic, message } of found) {
    const format = topic.slice(prefix.length + 1)
    const order = await library.decode(format, topic, message.value)
    console.log(`${format} ${order.customer} ${order.count}`)
  }
}

async function main([name, address, prefix, count]) {
  const kafka = new Kafka({ clientId: name, brokers: [address], logLevel: logLevel.ERROR })
  const library = { confluent, kafkajs }[name](`http://${address}`)
  await (count ? read(kafka, library, prefix, name, Number(count)) : write(kafka, library, prefix, { customer: name, count: 2 }))
}

main(process.argv.slice(2)).catch(error => {
  console.error(error)
  process.exit(1)
})

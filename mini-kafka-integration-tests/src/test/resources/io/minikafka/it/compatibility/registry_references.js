// Encodes an order whose schema has a reference, in each format, and prints the price that a new client decodes: ADDRESS PREFIX.
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry')

const SCHEMAS = [
  {
    type: 'AVRO',
    name: 'shop.Money',
    money: JSON.stringify({ type: 'record', namespace: 'shop', name: 'Money', fields: [{ name: 'cents', type: 'int' }] }),
    order: JSON.stringify({ type: 'record', namespace: 'shop', name: 'Order', fields: [{ name: 'price', type: 'shop.Money' }] }),
  },
  {
    type: 'PROTOBUF',
    name: 'money.proto',
    money: 'syntax = "proto3"; package shop; message Money { int32 cents = 1; }',
    order: 'syntax = "proto3"; package shop; import "money.proto"; message Order { Money price = 1; }',
  },
  {
    type: 'JSON',
    name: 'money.json',
    money: JSON.stringify({ $id: 'money.json', type: 'object', properties: { cents: { type: 'integer' } } }),
    order: JSON.stringify({ type: 'object', properties: { price: { $ref: 'money.json' } } }),
  },
]

async function main([address, prefix]) {
  const host = `http://${address}`
  for (const { type, name, money, order } of SCHEMAS) {
    const writer = new SchemaRegistry({ host })
    const subject = `${prefix}-${type}-money`
    await writer.register({ type, schema: money }, { subject })
    const references = [{ name, subject, version: 1 }]
    const { id } = await writer.register({ type, schema: order, references }, { subject: `${prefix}-${type}-value` })
    const bytes = await writer.encode(id, { price: { cents: 250 } })
    const { price } = await new SchemaRegistry({ host }).decode(bytes)
    console.log(`${type} ${price.cents}`)
  }
}

main(process.argv.slice(2)).catch(error => {
  console.error(error)
  process.exit(1)
})

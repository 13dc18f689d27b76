// Follows a topic as a group. Its standard input says in the end how many different records there are: ADDRESS TOPIC.
const { Kafka, logLevel } = require('kafkajs')

// kafkajs does not retry the Metadata request of subscribe(), so a broker that is killed just then would end the program.
async function subscribe(consumer, topic) {
  for (;;) {
    try {
      await consumer.connect()
      return await consumer.subscribe({ topics: [topic], fromBeginning: true })
    } catch (error) {
      if (!error.retriable) throw error
      await new Promise(resolve => setTimeout(resolve, 100))
    }
  }
}

async function main([address, topic]) {
  const retry = { initialRetryTime: 100, maxRetryTime: 500, retries: 1000 }
  const kafka = new Kafka({ clientId: 'kafkajs', brokers: [address], logLevel: logLevel.NOTHING, retry })
  // After an error it joins anew, and the group waits for the member that it was until that one's session ends.
  const consumer = kafka.consumer({ groupId: `${topic}-kafkajs`, sessionTimeout: 6000, heartbeatInterval: 1000, retry })
  await subscribe(consumer, topic)
  const seen = new Set()
  await consumer.run({ eachMessage: async ({ message }) => { seen.add(message.value.toString()) } })

  let input = ''
  for await (const chunk of process.stdin) input += chunk
  while (seen.size < Number(input)) await new Promise(resolve => setTimeout(resolve, 50))
  console.log(seen.size)
  process.exit(0) // without leaving: a client whose broker was killed may wait for good
}

main(process.argv.slice(2)).catch(error => {
  console.error(error)
  process.exit(1)
})

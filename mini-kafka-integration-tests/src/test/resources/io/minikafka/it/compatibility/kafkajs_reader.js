// Reads a topic as a group while the broker is killed KILLS times: ADDRESS TOPIC KILLS.
// When the writers have finished, standard input gives the number of distinct records that it must read.
const net = require('node:net')
const { Kafka, logLevel } = require('kafkajs')

function fail(error) {
  console.error(error)
  process.exit(1)
}

// kafkajs keeps the beginning of an interrupted response when it reconnects, and then misreads all that follows.
// This socket therefore passes on only complete responses.
function socketFactory({ host, port, onConnect }) {
  let received = Buffer.alloc(0)
  function callback(length, buffer) {
    received = Buffer.concat([received, buffer.subarray(0, length)])
    while (received.length >= 4 && received.length >= 4 + received.readUInt32BE()) {
      const response = received.subarray(0, 4 + received.readUInt32BE())
      received = received.subarray(response.length)
      socket.emit('data', response)
    }
  }
  const socket = net.connect({ host, port, onread: { buffer: Buffer.alloc(65536), callback } }, onConnect)
  return socket
}

// kafkajs throws the same error whether FindCoordinator was interrupted or rejected. Only its log shows a rejection,
// which must fail the test unless kafkajs retries it.
function checkLogEntry({ log: { timestamp, message, error = '' } }) {
  console.error(timestamp, message, error)
  if (String(message).startsWith('Response GroupCoordinator') && error !== 'The group coordinator is not available') {
    fail(`the broker rejected FindCoordinator: ${error}`)
  }
}

// kafkajs does not restart a consumer whose FindCoordinator request was interrupted. Each kill interrupts at most one
// such request, and never causes a timeout. More interruptions than kills, or a timeout, are faults of the broker.
async function consume(consumer, kills, eachMessage) {
  let restarts = 0
  consumer.on(consumer.events.REQUEST_TIMEOUT, ({ payload: { apiName } }) => {
    if (apiName === 'GroupCoordinator') fail('the broker did not answer FindCoordinator')
  })
  consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
    if (restart) return
    if ((error.cause ?? error).name !== 'KafkaJSGroupCoordinatorNotFound' || ++restarts > kills) fail(error)
    setTimeout(() => consumer.run({ eachMessage }).catch(fail), 100)
  })
  await consumer.run({ eachMessage })
}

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

async function main([address, topic, kills]) {
  const retry = { initialRetryTime: 100, maxRetryTime: 500, retries: 1000 }
  const kafka = new Kafka({
    clientId: 'kafkajs', brokers: [address], logLevel: logLevel.INFO, logCreator: () => checkLogEntry, retry, socketFactory
  })
  // After an error it joins anew, and the group waits for the member that it was until that one's session ends.
  const consumer = kafka.consumer({ groupId: `${topic}-kafkajs`, sessionTimeout: 6000, heartbeatInterval: 1000, retry })
  await subscribe(consumer, topic)
  const seen = new Set()
  setInterval(() => console.error(`${seen.size} records have been read`), 10000)
  await consume(consumer, Number(kills), async ({ message }) => { seen.add(message.value.toString()) })

  let input = ''
  for await (const chunk of process.stdin) input += chunk
  console.error(`${input} records were written`)
  while (seen.size < Number(input)) await new Promise(resolve => setTimeout(resolve, 50))
  console.log(seen.size)
  process.exit(0) // without leaving: a client whose broker was killed may wait for good
}

main(process.argv.slice(2)).catch(fail)

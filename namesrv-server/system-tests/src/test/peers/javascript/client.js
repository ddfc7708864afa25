// Sends messages to a topic and receives them, with only the name server address configured:
// node client.js NAMESRV TOPIC COUNT

const {Consumer, Message, Producer} = require('ali-ons');

const DEADLINE_MILLIS = 60000;

/** The HTTP client and the access key are required, but only used in Aliyun's cloud. */
function options(namesrv) {
  return {nameSrv: namesrv, httpclient: {}, accessKeyId: 'none', accessKeySecret: 'none'};
}

async function until(condition) {
  const deadline = Date.now() + DEADLINE_MILLIS;
  while (!condition() && Date.now() < deadline) {
    await new Promise(resolve => setTimeout(resolve, 20));
  }
}

async function main(namesrv, topic, count) {
  const sent = new Set();
  const received = new Set();

  const consumer = new Consumer({
    ...options(namesrv),
    consumerGroup: 'javascript_consumer',
    rebalanceInterval: 1000,
    // The default, the last offset, skips messages that are sent before the consumer has its queues.
    consumeFromWhere: 'CONSUME_FROM_FIRST_OFFSET',
  });
  consumer.on('error', error => console.log(error));
  consumer.subscribe(topic, '*', async message => {
    received.add(message.body.toString());
  });
  await consumer.ready();

  const producer = new Producer({...options(namesrv), producerGroup: 'javascript_producer'});
  producer.on('error', error => console.log(error));
  await producer.ready();
  for (let i = 0; i < count; i++) {
    const body = `message ${i} of ${process.pid}`;
    const result = await producer.send(new Message(topic, 'tag', body));
    if (result.sendStatus === 'SEND_OK') {
      sent.add(body);
    } else {
      console.log(result);
    }
  }
  console.log(`sent ${sent.size} of ${count}`);

  const missing = () => [...sent].filter(body => !received.has(body));
  await until(() => missing().length === 0);
  console.log(`received ${sent.size - missing().length} of ${count}`);
  process.exit(sent.size === count && missing().length === 0 ? 0 : 1);
}

main(process.argv[2], process.argv[3], Number(process.argv[4])).catch(error => {
  console.log(error);
  process.exit(1);
});

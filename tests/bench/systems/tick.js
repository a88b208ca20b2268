// An idle KafkaJS consumer also has a timer that ends each millisecond.
const timer = setInterval(() => {}, 1);
setTimeout(() => clearInterval(timer), 30_000);

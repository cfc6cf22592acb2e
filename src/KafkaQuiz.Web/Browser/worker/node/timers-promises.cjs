const sleep = (milliseconds, value) => new Promise((resolve) => setTimeout(resolve, milliseconds, value));

module.exports = { setTimeout: sleep, setImmediate: (value) => sleep(0, value) };

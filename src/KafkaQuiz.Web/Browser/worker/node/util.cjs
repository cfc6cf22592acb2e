const { format, inspect } = require("node-inspect-extracted");

const promisify = (call) => (...values) =>
  new Promise((resolve, reject) => call(...values, (error, result) => (error ? reject(error) : resolve(result))));

module.exports = { format, inspect, promisify };

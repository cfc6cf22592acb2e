// The settings files of the Node.js starter, which the page sends with the program.
const files = new Map();

module.exports = { files, existsSync: (name) => files.has(name), readFileSync: (name) => files.get(name) };

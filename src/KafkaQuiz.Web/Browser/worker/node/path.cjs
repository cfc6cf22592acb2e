// All files are in one folder, which has no name.
module.exports = { join: (...parts) => parts.at(-1) };

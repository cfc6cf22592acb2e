const { decompressSync, gzipSync } = require("fflate");

const withCallback = (convert) => (bytes, callback) => callback(null, Buffer.from(convert(bytes)));

module.exports = { gzip: withCallback(gzipSync), unzip: withCallback(decompressSync) };

module.exports = (condition, message = "Assertion failed") => {
  if (!condition) throw Object.assign(new Error(message), { name: "AssertionError" });
};

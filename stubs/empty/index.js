// CommonJS, so that a bundler accepts any import from it.
module.exports = {};

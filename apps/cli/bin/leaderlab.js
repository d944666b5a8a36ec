#!/usr/bin/env node
// Starts the bundled command. A clone and an installed package run the same file.
require("./require-node.js");
const { existsSync } = require("node:fs");
const { enableCompileCache } = require("node:module");
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");

const root = join(__dirname, "..", "..", "..");
const command = join(root, "dist", "command.js");
if (existsSync(command)) {
  // Node's default folder is in the shared temporary directory, where another user could plant code.
  // If this one is read-only, the command runs without a cache.
  enableCompileCache(join(root, "node_modules", ".cache", "leaderlab"));
  import(pathToFileURL(command).href);
} else {
  process.stderr.write("leaderlab is not built yet: run `npm install` in its folder first.\n");
  process.exitCode = 1;
}

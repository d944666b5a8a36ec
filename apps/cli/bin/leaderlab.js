#!/usr/bin/env node
// Starts the bundled command. A clone and an installed package run the same file.
require("./require-node.js");
const { existsSync } = require("node:fs");
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");

const command = join(__dirname, "..", "..", "..", "dist", "command.js");
if (existsSync(command)) {
  import(pathToFileURL(command).href);
} else {
  process.stderr.write("leaderlab is not built yet: run `npm install` in its folder first.\n");
  process.exitCode = 1;
}

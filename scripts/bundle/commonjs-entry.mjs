/**
 * Returns the source of the file that `require` loads for one entry point. It has Node load the ES
 * module, so both kinds of program share one copy. Jest compiles required files itself, and cannot
 * load an ES module without a flag, so the file asks the `process` outside Jest's sandbox.
 * @param {string} file The ES module's name in the same folder.
 * @param {readonly string[]} names Its exports. Node needs them spelled out to import this file.
 */
export function createCommonJsEntry(file, names) {
  return `"use strict";
const host = require("node:vm").runInThisContext("process");
host[Symbol.for("leaderlab.process")] = process;
const load = host.getBuiltinModule("node:module").createRequire(__filename);
const entry = load("./${file}");
Object.defineProperty(exports, "__esModule", { value: true });
${names.map((name) => `exports.${name} = entry.${name};\n`).join("")}`;
}

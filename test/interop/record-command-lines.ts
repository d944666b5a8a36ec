// Records how the real etcd 3.6 handles each command line in the recording. To add a command line,
// append a line with only the input. Only such lines are recorded, unless --all is given.
//
// Usage: LEADERLAB_ETCD36=PROGRAM node
// test/interop/record-command-lines.ts
import { readFileSync, writeFileSync } from "node:fs";
import { recordedCommandLines, runCommandLine } from "../harness/etcd-command-line.ts";
import { parts } from "../harness/required-part.ts";

const inputs = readFileSync(recordedCommandLines, "utf8")
  .split("\n")
  .filter((line) => line !== "");
const rows: string[] = [];
const all = process.argv.includes("--all");
for (const text of inputs) {
  if (!all && text.startsWith("[")) {
    rows.push(text);
    continue;
  }
  const line = [JSON.parse(text)].flat()[0];
  const outcome = await runCommandLine(line, parts.etcd.program);
  rows.push(JSON.stringify([line, outcome]));
}
writeFileSync(recordedCommandLines, `${rows.join("\n")}\n`);

/**
 * `npm run lnd-flags -- PROGRAM` records the flags and defaults that a real lnd prints in its help.
 * A default that depends on the machine is recorded as `LOCAL`.
 * `release-flags.test.ts` compares our tables with them.
 */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { hostname } from "node:os";

const [program] = process.argv.slice(2);
if (program === undefined) {
  console.error("Pass a release build of the newest lnd: npm run lnd-flags -- ~/go/bin/lnd");
  process.exit(2);
}

const run = (flag: string) =>
  execFileSync(program, [flag], { encoding: "utf8", env: { PATH: process.env["PATH"] } });
const [version] = /\d+\.\d+\.\d+/.exec(run("--version")) ?? [];
const entries = run("--help")
  .split(/^ {2}(?:-\w, | {4})--/m)
  .slice(1);
const rows = entries.map((entry) => {
  // The help wraps its lines, and hyphenates long words.
  const text = entry.replace(/-\n\s+/g, "").replace(/\s+/g, " ");
  const value = /.*\(default: (.*?)\)/.exec(text)?.[1] ?? "";
  const isLocal = value.startsWith("/") || value === hostname();
  return [text.split(/[= ]/, 1)[0], isLocal ? "LOCAL" : value].join("\t");
});
const lines = [`flag\tdefault in ${version}`, ...rows.sort()];
writeFileSync(
  new URL("../src/config/recorded-flags.tsv", import.meta.url),
  `${lines.join("\n")}\n`,
);

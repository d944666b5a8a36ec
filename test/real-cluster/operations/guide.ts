/** Reads commands and SQL from the guides, so that a run shows whether they work as written. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type ProcessOptions, TestProcess } from "../../harness/child-process.ts";
import { parts } from "../../harness/required-part.ts";
import { root } from "../../tidy/source-files.ts";
import { pathWithEtcdctl } from "../guarded-process.ts";

/** Stands in for sudo, and runs its command as the current user. */
const sudo = `sudo() { [[ $1 != -u ]] || shift 2; "$@"; }`;

/**
 * Returns the only code block of a guide that contains `marker`. Each key of `values` is a
 * placeholder or an example in that block, and is replaced with its value.
 */
export function readBlock(
  guide: "one-node-to-cluster" | "operations" | "native-sql" | "upgrade-a-cluster",
  marker: string,
  values: Readonly<Record<string, string>> = {},
): string {
  const text = readFileSync(new URL(`../../../docs/guides/${guide}.md`, import.meta.url), "utf8");
  const [block, ...others] = [...text.matchAll(/```\w+\n(.*?)```/gs)]
    .map((match) => match[1]?.trim() ?? "")
    .filter((code) => code.includes(marker));
  assert.ok(block && others.length === 0, `${guide}.md must have one block with ${marker}.`);
  return Object.entries(values).reduce((code, [example, value]) => {
    assert.ok(code.includes(example), `The block with ${marker} no longer has ${example}.`);
    return code.replaceAll(example, value);
  }, block);
}

/** Returns the options with which a block runs in `folder`, and reaches Postgres as `dsn` does. */
export function toPostgresShell(dsn: string, folder: string): ProcessOptions {
  const { hostname, port, username } = new URL(dsn);
  const env = { PGHOST: hostname, PGPORT: port, PGUSER: username, PGDATABASE: "postgres" };
  return { cwd: folder, env };
}

/** Returns the flags with which the guide to native SQL migrates, and the SQL that it runs afterwards. */
export function readMigration() {
  const command = readBlock("native-sql", "--db.use-native-sql");
  const flags = /lnd --configfile=\S+ (.*)/.exec(command)?.[1]?.split(" ") ?? assert.fail();
  return { flags, sql: readBlock("native-sql", "invoice_sequences") };
}

/** Returns the block with which the operations guide restores a dump. */
export function readRestore(): string {
  return readBlock("operations", "pg_restore", {
    "/usr/local/bin/check-dump.sh": join(root, "examples/cluster/check-dump.sh"),
  });
}

/** Starts a block in a shell that finds etcdctl and Postgres's tools, and exits at the first error. */
export function startBlock(block: string, options: ProcessOptions): TestProcess {
  const PATH = `${dirname(parts.postgres.program)}:${pathWithEtcdctl}`;
  return new TestProcess([parts.bash.program, "-ec", `${sudo}\n${block}`], {
    ...options,
    env: { PATH, no_proxy: "*", ...options.env },
  });
}

/** Runs a block, and returns whether it has succeeded. */
export async function tryBlock(block: string, options: ProcessOptions): Promise<boolean> {
  return (await startBlock(block, options).ended).code === 0;
}

/** Runs a block that must succeed, and returns its output. */
export async function runBlock(block: string, options: ProcessOptions): Promise<string> {
  const shell = startBlock(block, options);
  assert.equal((await shell.ended).code, 0, `${block}\n${shell.output}`);
  return shell.output;
}

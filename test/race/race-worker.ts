import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { root } from "../tidy/source-files.ts";
import type { BackendServers } from "./backend-servers.ts";
import type { Mutant } from "./mutants.ts";
import { type AttemptOptions, type RaceAttempt, tryProgram } from "./try-seeds.ts";

const workersFolder = join(root, "test", "race", "workers");

/** The workers for Redis and Postgres are the manual's examples. */
const backendWorkers = ["examples/race/advisory-lock.mjs", "examples/race/redis_lock.py"];

const locate = (file: string) => join(backendWorkers.includes(file) ? root : workersFolder, file);

const listFolder = (folder: string, pattern: RegExp) =>
  readdirSync(join(workersFolder, folder))
    .filter((name) => pattern.test(name))
    .map((name) => join(folder, name));

/** The correct workers, relative to `workers/` unless they are examples. */
export const correctWorkers = [
  ...listFolder(".", /^repaired\./),
  ...listFolder("second-set", /^right_/),
  ...backendWorkers,
];

/** The workers that were written with a bug, relative to `workers/`. */
export const faultyWorkers = [
  ...listFolder("wrong", /\.(py|mjs)$/),
  ...listFolder("second-set", /^wrong_/),
];

/** Gives each race on a shared server a lock of its own. */
let lockCount = 0;

/** Races a worker or a mutant, on the built-in etcd or on the server that it is written for. */
export async function raceWorker(
  subject: string | Mutant,
  seed: number,
  servers: BackendServers,
  options: AttemptOptions = {},
): Promise<RaceAttempt> {
  const worker = typeof subject === "string" ? subject : subject.worker;
  using mutated = typeof subject === "string" ? undefined : writeMutant(subject);
  const path = mutated ? join(mutated.path, worker) : locate(worker);
  const command = [worker.endsWith(".py") ? "python3" : process.execPath, path];
  if (!backendWorkers.includes(worker)) return await tryProgram(command, seed, options);
  const [backend, address] = worker.includes("redis")
    ? [await servers.redis(), "{backend}"]
    : [await servers.postgres(), "postgres://lab@{backend}/postgres"];
  const args = [address, String(++lockCount)];
  return await tryProgram([...command, ...args], seed, { backend, ttlMs: 3000, ...options });
}

/** Returns the source of the file that a mutant edits, with the edit applied. */
export function applyMutant({ worker, file = worker, name, edit: [from, to] }: Mutant): string {
  const pieces = readFileSync(locate(file), "utf8").split(from);
  if (pieces.length !== 2)
    throw new Error(`The mutant "${name}" needs ${JSON.stringify(from)} once in ${file}.`);
  return pieces.join(to);
}

/** Writes the workers with one edit into the workspace, where they can import its packages. */
function writeMutant(mutant: Mutant): Disposable & { readonly path: string } {
  const source = applyMutant(mutant);
  mkdirSync(join(root, ".cache"), { recursive: true });
  const path = mkdtempSync(join(root, ".cache", "race-mutant-"));
  cpSync(workersFolder, path, { recursive: true, filter: (from) => !from.endsWith("__pycache__") });
  const edited = join(path, mutant.file ?? mutant.worker);
  mkdirSync(dirname(edited), { recursive: true });
  writeFileSync(edited, source);
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true }) };
}

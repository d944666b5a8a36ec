import { execFile, spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { needs, parts } from "../harness/required-part.ts";

const source = fileURLToPath(new URL("../interop/go", import.meta.url));
const coreLoad = fileURLToPath(new URL("../interop/python/load.py", import.meta.url));
const npmLoad = fileURLToPath(new URL("npm-load.ts", import.meta.url));
const run = promisify(execFile);

/** The result of one workload. See test/interop/go/bench/main.go. */
export interface LoadResult {
  readonly calls: number;
  readonly seconds: number;
  /** Median latency in milliseconds. */
  readonly p50: number;
  readonly p99: number;
}

/** A workload's name and parameters. */
export interface Load {
  readonly case: string;
  readonly clients?: number;
  readonly connections?: number;
  readonly count?: number;
  readonly seconds?: number;
}

/** The load generator and its display name. */
export interface LoadProgram {
  readonly words: "Go's clientv3" | "npm's etcd3" | "gRPC's C core";
  readonly command: readonly [string, ...string[]];
}

/** Long enough for the slowest workload, a million puts on the real etcd. */
const timeoutMs = 600_000;

/**
 * Builds the Go load generator into `folder`, or falls back to npm's etcd3 if Go is not installed.
 * Throws if the build fails.
 */
export function buildLoad(folder: string): LoadProgram {
  if (needs(parts.go).skip !== false) {
    return { words: "npm's etcd3", command: [process.execPath, npmLoad] };
  }
  const program = join(folder, "load");
  const args = ["build", "-buildvcs=false", "-o", program, "./bench"];
  const { status, stderr } = spawnSync(parts.go.program, args, { cwd: source, encoding: "utf8" });
  if (status !== 0) throw new Error(`go build ended with ${status}: ${stderr}`);
  return { words: "Go's clientv3", command: [program] };
}

/**
 * Returns the Python load generator, which uses gRPC's C core, or undefined if it is not installed.
 */
export function findCoreLoad(): LoadProgram | undefined {
  if (needs(parts.python).skip !== false) return undefined;
  return { words: "gRPC's C core", command: [parts.python.program, coreLoad] };
}

/** Runs one workload against a server. The startup benchmark launches the server with `command`. */
export async function doLoad(
  { command: [program, ...before] }: LoadProgram,
  address: string,
  { case: name, ...load }: Load,
  command: readonly string[] = [],
): Promise<LoadResult> {
  const flags = Object.entries(load).flatMap(([flag, value]) => [`-${flag}`, String(value)]);
  const started = command.length > 0 ? ["--", ...command] : [];
  const args = ["-case", name, "-endpoint", address, ...flags, ...started];
  const { stdout } = await run(program, [...before, ...args], { timeout: timeoutMs });
  return JSON.parse(stdout) as LoadResult;
}

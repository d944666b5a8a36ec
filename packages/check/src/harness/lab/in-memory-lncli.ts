import { createSeededRandom } from "@leaderlab/clock";
import {
  connectInMemory,
  type LncliMachine,
  type LncliTerminal,
  type NodeInMemory,
  runLncli,
  withOneSpace,
} from "@leaderlab/lncli";
import { createFakeEnvironment, type Files } from "@leaderlab/lnd-sim";
import { homeDir, type SimulatedHost } from "./simulated-host.ts";
import type { LncliCallOptions, ProgramResult } from "./simulated-node.ts";

/** The environment of an in-memory lncli call. */
export interface InMemoryLncliDeps {
  readonly clock: SimulatedHost["clock"];
  readonly files: Files;
  readonly node: Omit<NodeInMemory, "during">;
  /**
   * Advances the clock until the work is done. Resolves with the time that took, or Infinity if it
   * never finishes.
   */
  finish(work: Promise<unknown>): Promise<number>;
}

/** The exit code of a process that was killed by SIGTERM. */
const sigtermExitCode = 128 + 15;

/** Runs lncli in memory against a node. */
export async function runLncliInMemory(
  argv: readonly string[],
  { env, stdin, spaces }: LncliCallOptions,
  { clock, files, node, finish }: InMemoryLncliDeps,
): Promise<ProgramResult> {
  let tookMs = 0;
  const output = { stdout: "", stderr: "" };
  let stall: () => void = () => {};
  const stalled = new Promise<void>((resolve) => {
    stall = resolve;
  });
  const during = async <T>(work: Promise<T>): Promise<T> => {
    tookMs += await finish(work);
    if (tookMs === Number.POSITIVE_INFINITY) stall();
    return work;
  };
  const machine: LncliMachine = {
    files,
    environment: (variables) => createFakeEnvironment({ programName: "lncli", homeDir, variables }),
    hasCertificate: (pem) => pem.includes("-----BEGIN CERTIFICATE-----"),
    loadConnect: async () => (options) => connectInMemory(options, { ...node, during }, clock),
  };
  const pendingExitCode = runLncli(argv, {
    clock,
    random: createSeededRandom(clock.now()),
    env: Object.fromEntries(env),
    input: pipedInput(stdin),
    machine,
    out: (text) => {
      output.stdout += text;
    },
    err: (text) => {
      output.stderr += text;
    },
    cancelOnSignal: () => new AbortController().signal,
  });
  const exitCode = await Promise.race([pendingExitCode, stalled]);
  const stdout = spaces === 1 ? withOneSpace(output.stdout) : output.stdout;
  return { stdout, stderr: output.stderr, exitCode: exitCode ?? sigtermExitCode, tookMs };
}

/** Returns a standard input that behaves like a pipe with this content. */
function pipedInput(text: string): LncliTerminal["input"] {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  return {
    isTerminal: false,
    readLine: async () => Buffer.from(lines.shift() ?? ""),
    readHiddenLine: async () => undefined,
  };
}

import { createSeededRandom } from "@leaderlab/clock";
import {
  connectInMemory,
  type LncliMachine,
  type LncliTerminal,
  type NodeInMemory,
  runLncli,
  withOneSpace,
} from "@leaderlab/lncli";
import { createFakeEnvironment, type Files } from "@leaderlab/lnd-node";
import { homeDir, type SimulatedHost } from "./simulated-host.ts";
import type { LncliCallOptions, ProgramResult } from "./simulated-node.ts";

export interface InMemoryLncliDeps {
  readonly clock: SimulatedHost["clock"];
  readonly files: Files;
  readonly node: Omit<NodeInMemory, "during">;
  /** Advances the clock until `work` settles. Resolves with the time taken, or Infinity if it hangs. */
  finish(work: Promise<unknown>): Promise<number>;
}

const sigtermExitCode = 128 + 15;

export async function runLncliInMemory(
  argv: readonly string[],
  { env, stdin, spaces }: LncliCallOptions,
  { clock, files, node, finish }: InMemoryLncliDeps,
): Promise<ProgramResult> {
  let tookMs = 0;
  const output = { stdout: "", stderr: "" };
  let reportHang: () => void = () => {};
  const hang = new Promise<void>((resolve) => {
    reportHang = resolve;
  });
  const during = async <T>(work: Promise<T>): Promise<T> => {
    tookMs += await finish(work);
    if (tookMs === Number.POSITIVE_INFINITY) reportHang();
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
  const exitCode = await Promise.race([pendingExitCode, hang]);
  const stdout = spaces === 1 ? withOneSpace(output.stdout) : output.stdout;
  return { stdout, stderr: output.stderr, exitCode: exitCode ?? sigtermExitCode, tookMs };
}

function pipedInput(text: string): LncliTerminal["input"] {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  return {
    isTerminal: false,
    readLine: async () => Buffer.from(lines.shift() ?? ""),
    readHiddenLine: async () => undefined,
  };
}

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { comparableLines } from "../../packages/etcd/server/src/testing/comparable-lines.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/** An etcd command line. FOLDER in arguments, variables and files stands for a temporary folder. */
export interface CommandLine {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Files to create in the folder, by name. */
  readonly files?: Readonly<Record<string, string>>;
}

/** The result of running a command line, without the details that vary between runs. */
export interface CommandLineOutcome {
  /** The exit code, or "serves" if the server started successfully. */
  readonly ended: number | "serves";
  /** The relevant lines of stdout and then stderr, prefixed with `out` or `err`. */
  readonly said: readonly string[];
}

/** The recording of how a real etcd handled each command line, with one JSON array per line. */
export const recordedCommandLines = new URL(
  "../../packages/etcd/server/src/command/config/recorded-command-lines.jsonl",
  import.meta.url,
);

/** Reads the recorded command lines and their outcomes. */
export function readRecordedCommandLines(): readonly (readonly [
  CommandLine,
  CommandLineOutcome,
])[] {
  return readFileSync(recordedCommandLines, "utf8")
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line));
}

/** The timeout for a process to become ready or exit. */
const patienceMs = 30_000;

/** Runs `program`, with `before` prepended to the arguments, until it is ready or exits. */
export async function runCommandLine(
  line: CommandLine,
  program: string,
  before: readonly string[] = [],
): Promise<CommandLineOutcome> {
  using folder = temporaryFolder();
  const filled = (text: string) => text.replaceAll("FOLDER", folder.path);
  for (const [name, text] of Object.entries(line.files ?? {})) {
    writeFileSync(join(folder.path, name), filled(text));
  }
  const env = Object.entries(line.env ?? {}).map(([name, value]) => [name, filled(value)]);
  const child = spawn(program, [...before, ...(line.args ?? []).map(filled)], {
    cwd: folder.path,
    env: { PATH: process.env["PATH"] ?? "", ...Object.fromEntries(env) },
    stdio: ["ignore", "pipe", "pipe"],
    timeout: patienceMs,
    killSignal: "SIGKILL",
  });
  const streams = { out: "", err: "" };
  let serves = false;
  for (const [name, stream] of [
    ["out", child.stdout],
    ["err", child.stderr],
  ] as const) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      streams[name] += text;
      if (serves || !/"serving client traffic|\tserving client traffic/.test(streams[name])) return;
      serves = true;
      child.kill("SIGTERM");
    });
  }
  const [code] = (await once(child, "close")) as [number | null];
  const said = (["out", "err"] as const).flatMap((name) =>
    comparableLines(streams[name]).map(
      (text) => `${name} ${text.replaceAll(folder.path, "FOLDER")}`,
    ),
  );
  return { ended: serves ? "serves" : (code ?? -1), said };
}

import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { StepRequest } from "./exchange.ts";
import { isObject, normalize } from "./mask.ts";

/** One line of a recording. */
export interface Step {
  /** `chapter/title`. */
  readonly id: string;
  readonly node: string;
  readonly request: StepRequest;
  /** The HTTP status, or null if there is none. */
  readonly status: number | null;
  /** For a stream, the messages since the previous step that read it. */
  readonly reply: unknown;
  /** Whether a stream had ended. */
  readonly ended?: boolean;
}

/** A story as the real programs played it. */
export interface Recording {
  readonly story: string;
  /** The release of lnd, such as `0.22.0`. Undefined for a story that calls only bitcoind. */
  readonly release: string | undefined;
}

const root = fileURLToPath(new URL("../../data/lnd-stories", import.meta.url));

const toPath = ({ story, release = "bitcoind" }: Recording) =>
  join(root, release, `${story}.jsonl`);

/** Lists the recordings in test/data/lnd-stories, which has a folder for each release. */
export function listRecordings(): readonly Recording[] {
  return globSync("*/*.jsonl", { cwd: root })
    .sort()
    .map((path) => ({
      story: basename(path, ".jsonl"),
      release: dirname(path) === "bitcoind" ? undefined : dirname(path),
    }));
}

export function readRecording(recording: Recording): readonly Step[] {
  const lines = readFileSync(toPath(recording), "utf8").trim().split("\n");
  return lines.map((line) => JSON.parse(line) as Step);
}

export function writeRecording(recording: Recording, steps: readonly Step[]): void {
  mkdirSync(dirname(toPath(recording)), { recursive: true });
  writeFileSync(toPath(recording), steps.map((step) => `${JSON.stringify(step)}\n`).join(""));
}

/** Returns the differences of each recorded step that has any, by ID. Requests are not compared. */
export function compareSteps(
  recorded: readonly Step[],
  played: readonly Step[],
): ReadonlyMap<string, readonly string[]> {
  const playedById = new Map(played.map((step) => [step.id, step]));
  const response = ({ status, reply, ended }: Step) => normalize({ status, reply, ended });
  const results = recorded.map((real) => {
    const ours = playedById.get(real.id);
    return [real.id, ours ? diff(response(real), response(ours), "") : ["not reached"]] as const;
  });
  return new Map(results.filter(([, differences]) => differences.length > 0));
}

function diff(real: unknown, ours: unknown, path: string): readonly string[] {
  if (isObject(real) && isObject(ours) && "code" in real === "code" in ours) {
    const keys = new Set([...Object.keys(real), ...Object.keys(ours)]);
    return [...keys].flatMap((key) => diff(real[key], ours[key], `${path}.${key}`));
  }
  if (Array.isArray(real) && Array.isArray(ours) && real.length === ours.length) {
    return real.flatMap((item, index) => diff(item, ours[index], `${path}.${index}`));
  }
  return real === ours ? [] : [`${path.slice(1)}: real ${show(real)}, ours ${show(ours)}`];
}

function show(value: unknown): string {
  const json = JSON.stringify(value)?.slice(0, 300) ?? "(absent)";
  return Array.isArray(value) ? `(${value.length}) ${json}` : json;
}

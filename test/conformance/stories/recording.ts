import { readFileSync, writeFileSync } from "node:fs";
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

const recordingUrl = (story: string) =>
  new URL(`../../data/lnd-stories/${story}.jsonl`, import.meta.url);

export function readRecording(story: string): readonly Step[] {
  const lines = readFileSync(recordingUrl(story), "utf8").trim().split("\n");
  return lines.map((line) => JSON.parse(line) as Step);
}

export function writeRecording(story: string, steps: readonly Step[]): void {
  writeFileSync(recordingUrl(story), steps.map((step) => `${JSON.stringify(step)}\n`).join(""));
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

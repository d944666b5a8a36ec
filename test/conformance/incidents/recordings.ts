import { readFileSync } from "node:fs";
import { type ParsedScenario, readScenario } from "@leaderlab/experiments/scenarios";

/** One line of a run. `t` is in seconds since the incident began. README.md describes the kinds. */
export interface RecordedEvent {
  readonly t: number;
  readonly kind: string;
  readonly node?: string;
  readonly state?: string;
  readonly code?: number;
  readonly method?: string;
  readonly result?: string;
  readonly took?: number;
  readonly step?: string;
  readonly nodes?: readonly string[];
  readonly states?: Readonly<Record<string, string>>;
}

export type Run = readonly RecordedEvent[];

const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

/** Returns the runs on real lnd, by incident. */
export function readRecordings(): ReadonlyMap<string, readonly Run[]> {
  const runs = new Map<string, Run[]>();
  for (const line of read("real.jsonl").trim().split("\n")) {
    const { incident, events } = JSON.parse(line) as { incident: string; events: Run };
    runs.set(incident, [...(runs.get(incident) ?? []), events]);
  }
  return runs;
}

/** Returns an incident's scenario file. */
export function readIncident(name: string): ParsedScenario {
  return readScenario(read(`scenarios/${name}.yaml`), `${name}.yaml`);
}

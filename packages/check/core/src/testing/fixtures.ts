import { readFileSync } from "node:fs";
import type { HeldState, ProbeRole, RuleId, SourceText } from "@leaderlab/check-model";
import type { TrafficContract } from "@leaderlab/lnd-timing";

/** A real-world probe, with its expected results. */
export interface Fixture {
  /** For example `F1`; an added letter marks a variant. */
  readonly id: string;
  /** Where probes like this one are found, and what they demonstrate. */
  readonly description: string;
  readonly kind: "kubernetes" | "compose" | "script";
  readonly source: SourceText;
  readonly role: ProbeRole;
  readonly contract: TrafficContract;
  /** The rules that it breaks, in order and without duplicates. Empty for a correct probe. */
  readonly rules: readonly RuleId[];
  /** Its results in lnd's six states: `+` passes, `-` fails, `?` depends on the machine. */
  readonly states: string;
  /** Its results in the other states. Default: `migrating` as WAITING_TO_START, and `-` for the rest. */
  readonly others?: { readonly [S in HeldState]?: string };
  /** Results that differ for runs whose variant contains these words. The first match applies. */
  readonly variants?: readonly (readonly [words: string, states: string])[];
}

const read = (path: string) =>
  readFileSync(new URL(`../../../../../test/data/${path}`, import.meta.url), "utf8");

/** Probes rewritten from ones in public repositories. */
export const fixtures: readonly Fixture[] = read("fixtures.jsonl")
  .trimEnd()
  .split("\n")
  .map((line) => {
    const { file, ...fixture } = JSON.parse(line);
    return { ...fixture, source: { file, text: read(`fixtures/${file}`) } };
  });

import { readFileSync } from "node:fs";
import type { RuleId } from "../findings/rules/index.ts";
import type { HeldState, TrafficContract } from "../model/check-report.ts";
import type { ProbeRole } from "../model/deployment/probe.ts";
import type { SourceText } from "../model/files/source-text.ts";

/** A check that people really use, and what is known of it. */
export interface Fixture {
  /** For example `F1`; an added letter marks a variant. */
  readonly id: string;
  /** Where checks like this one are found, and what they show. */
  readonly description: string;
  readonly kind: "kubernetes" | "compose" | "script";
  readonly source: SourceText;
  /** The role of the probe under test; a file with several probes has one of each role. */
  readonly role: ProbeRole;
  /** The contract that its author intended. */
  readonly contract: TrafficContract;
  /** Every rule that it breaks, each once, in order; empty for a correct one. */
  readonly rules: readonly RuleId[];
  /** Its results in lnd's six states: `+` it passes, `-` it does not, `?` that depends on the machine. */
  readonly states: string;
  /** In the other states, if not the default: migrating like WAITING_TO_START, the rest `-`. */
  readonly others?: { readonly [S in HeldState]?: string };
  /** Runs whose variant has these words, where the results in the six states differ. The first match counts. */
  readonly variants?: readonly (readonly [words: string, states: string])[];
}

const read = (path: string) =>
  readFileSync(new URL(`../../../../test/data/${path}`, import.meta.url), "utf8");

/** Checks found in public repositories, rewritten. Missing numbers are findings that are not about a check. */
export const fixtures: readonly Fixture[] = read("fixtures.jsonl")
  .trimEnd()
  .split("\n")
  .map((line) => {
    const { file, ...fixture } = JSON.parse(line);
    return { ...fixture, source: { file, text: read(`fixtures/${file}`) } };
  });

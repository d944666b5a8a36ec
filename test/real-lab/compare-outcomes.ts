import type { Outcome } from "./comparisons.ts";

export interface Comparison {
  readonly result: "same" | "different" | "skipped" | "unsupported";
  /** A line, and for a difference both runs' details. */
  readonly text: string;
}

/** Pairs the outcomes of two runs by name. A test that only one of them has reported is a difference. */
export async function* compareOutcomes(
  simulated: readonly Outcome[],
  real: AsyncIterable<Outcome> | Iterable<Outcome>,
): AsyncIterable<Comparison> {
  const unpaired = new Map(simulated.map((outcome) => [outcome.name, outcome]));
  for await (const outcome of real) {
    yield compare(outcome.name, unpaired.get(outcome.name), outcome);
    unpaired.delete(outcome.name);
  }
  for (const [name, outcome] of unpaired) yield compare(name, outcome, undefined);
}

function compare(
  name: string,
  simulated: Outcome | undefined,
  real: Outcome | undefined,
): Comparison {
  if (real?.verdict === "unsupported")
    return { result: "unsupported", text: `  – ${name}: needs simulated nodes` };
  if (real?.verdict === "skipped" && simulated?.verdict === "skipped")
    return { result: "skipped", text: `  – ${name}: skipped on both` };
  // Two runs that have both failed to start must not count as agreeing.
  const isExpected = real?.verdict === (real?.hasBug ? "fail" : "pass");
  if (isExpected && real?.verdict === simulated?.verdict)
    return { result: "same", text: `  ✓ ${name}: ${real?.verdict}` };
  const describe = (label: string, outcome: Outcome | undefined) =>
    `\n    ${label}: ${outcome?.verdict ?? "no result"}\n${outcome?.details ?? ""}`.replace(
      /\n(?! {4}\w+:)/g,
      "\n      ",
    );
  return {
    result: "different",
    text: `  ✗ ${name}${describe("simulated", simulated)}${describe("real", real)}`,
  };
}

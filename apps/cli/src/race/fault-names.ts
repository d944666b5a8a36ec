import { preferredRaceFaultName, type RaceFaultKind, raceFaultKinds } from "@leaderlab/race/run";
import { oneOf } from "../command-line/flag.ts";

/** Lists kinds of fault by the names that `--faults` documents. */
export function formatFaultNames(kinds: Iterable<string>, separator = ", "): string {
  return [...kinds].map(preferredRaceFaultName).join(separator);
}

/** Parses a comma-separated list of faults, by the names that `--faults` documents. */
export function parseFaultNames(text: string, flagName: string): readonly RaceFaultKind[] {
  const names = raceFaultKinds.map(preferredRaceFaultName);
  return text
    .split(",")
    .map((name) => raceFaultKinds[names.indexOf(oneOf(names)(name, flagName))] as RaceFaultKind);
}

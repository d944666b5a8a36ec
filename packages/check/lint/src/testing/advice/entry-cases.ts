import { readFileSync } from "node:fs";
import type { AdviceCase } from "./advice-case.ts";

type Replacement = readonly [from: string, to: string];

export const read = (path: string) =>
  readFileSync(new URL(`../../../../../../test/data/routes/${path}`, import.meta.url), "utf8");

export const envoy = read("kubernetes-envoy/cluster.yaml");
/** Creates a case by replacing `from` with `to` in a correct manifest. `edit` then follows the advice. */
export function mistake(
  variant: string,
  sound: string,
  [from, to]: Replacement,
  says: string,
  ...edit: readonly Replacement[]
): AdviceCase {
  const text = sound.replace(from, to);
  return { variant, file: "lnd.yaml", text, follow: { says: [says], edit } };
}

import {
  describeMissingProgram,
  getOfficialMinorVersion,
  type HeldState,
  type ParsedProbe,
} from "@leaderlab/check-model";
import type { ScriptEvaluation } from "@leaderlab/check-shell";

/** lnd's images use the latest Alpine, which got jq 1.7 during lnd's 0.17 releases. */
const firstMinorWithNewJq = 18;

/** States in which a query can fail without any output. */
const unansweredStates: readonly HeldState[] = [
  "nothing-listening",
  "hanging",
  "WAITING_TO_START",
  "LOCKED",
];

/** Lists the states in which a script fails with jq 1.7 but passes with 1.6, if its image may have 1.6. */
export async function findOldJqStates(
  { image = "" }: ParsedProbe,
  script: ScriptEvaluation,
): Promise<readonly HeldState[]> {
  const mayHaveOldJq =
    (getOfficialMinorVersion(image) ?? 0) < firstMinorWithNewJq &&
    describeMissingProgram(image, "jq") === undefined;
  if (!mayHaveOldJq || !/\bjq\b/.test(script.text)) return [];
  const withOldJq = await script.withOldJq();
  await withOldJq.runInStates([...unansweredStates, "SERVER_ACTIVE"]);
  return unansweredStates.filter(
    (state) => script.judgement(state) === "no" && withOldJq.judgement(state) === "yes",
  );
}

import { declareLndAdvice, type Requirement, type ScenarioVerdict } from "@leaderlab/check-model";
import type { LabPool } from "@leaderlab/check-proxies";
import { explainProxyScenarios } from "./explain-proxy-scenarios.ts";

/**
 * Withdraws the failures over a protocol whose backend is only guessed to be lnd, because the proxy may
 * be right for the program that really runs there. `doubt` describes the first, and is undefined if
 * there is none.
 */
export function withdrawGuessedFailures(
  verdicts: readonly ScenarioVerdict[],
  guessed: readonly LabPool[],
  facts: Parameters<typeof explainProxyScenarios>[2],
) {
  const findGuess = ({ holds, protocol }: Requirement) =>
    holds ? undefined : guessed.find(({ traffic }) => (protocol ?? traffic) === traffic);
  const listFailures = (verdict: ScenarioVerdict) =>
    explainProxyScenarios([], [verdict], facts)
      .scenarios.flatMap(({ demands }) => demands)
      .filter(({ holds }) => !holds);
  const scenarios = verdicts.flatMap((verdict) => {
    const failures = listFailures(verdict);
    if (!failures.some(findGuess)) return verdict;
    if (failures.every(findGuess)) return [];
    return { ...verdict, demands: verdict.demands.filter((demand) => !findGuess(demand)) };
  });
  const failure = verdicts.flatMap(listFailures).find(findGuess);
  const doubt =
    failure &&
    `${findGuess(failure)?.subject} is only guessed to be lnd, so it is not an error that the run misses "${failure.name}". If it is lnd, ${declareLndAdvice}`;
  return { scenarios, doubt };
}

import { readDocument } from "@leaderlab/cluster-core/formats";
import { findMistakes } from "./find-mistakes.ts";
import { type ParsedScenario, scenarioSchema } from "./scenario.ts";

const exampleScenario = `version: 3
scenario: my-failover
title: A standby takes over from a killed leader
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - kill: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
expect:
  - state: { lnd-2: SERVER_ACTIVE }`;

const consistentScenario = scenarioSchema.superRefine((scenario, context) => {
  for (const mistake of findMistakes(scenario)) context.addIssue({ code: "custom", ...mistake });
});

/**
 * Parses a scenario from YAML. `name` is the file name to use in error messages. Throws a
 * ScenarioError with the position of every error.
 */
export function readScenario(text: string, name: string): ParsedScenario {
  return readDocument(consistentScenario, text, { name, example: exampleScenario });
}

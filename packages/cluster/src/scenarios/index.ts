/*
 * Scenarios without what runs them, which takes a cluster and is in the package itself.
 */

export { parseSpan } from "../time/parse-span.ts";
export { shortestPeriodMs, spanSchema } from "../time/span-schema.ts";
export {
  type ExpectationResult,
  judgeExpectations,
  matches,
  walletStates,
} from "./judge-expectation.ts";
export { namedScenario, scenarioNames } from "./named-scenarios.ts";
export { maxScenarioBytes, readScenario, readYaml, ScenarioError } from "./read-scenario.ts";
export {
  type EventPattern,
  type Expectation,
  eventPatternSchema,
  expectationSchema,
  type Scenario,
  scenarioJsonSchema,
  scenarioSchema,
} from "./scenario.ts";

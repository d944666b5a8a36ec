/**
 * Parses and evaluates scenarios without loading the cluster. To run one, use `runScenario` from
 * the package's main entry point.
 *
 * @example
 * const scenario = readScenario(text, "outage.yaml");
 */

export { parseSpan } from "../time/parse-span.ts";
export { shortestPeriodMs, spanSchema } from "../time/span-schema.ts";
export { explainUnsupported, type ScenarioEnvironment } from "./explain-unsupported.ts";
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
  type ParsedScenario,
  type Scenario,
  scenarioJsonSchema,
  scenarioSchema,
} from "./scenario.ts";

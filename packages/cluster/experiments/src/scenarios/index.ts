/**
 * Parses and evaluates scenarios without loading the cluster. To run one, use `runScenario` from
 * the package's main entry point.
 *
 * @example
 * const scenario = readScenario(text, "outage.yaml");
 */

export { explainUnsupported } from "./explain-unsupported.ts";
export {
  type ExpectationResult,
  judgeExpectations,
  matches,
  walletStates,
} from "./judge-expectation.ts";
export { namedScenario, scenarioNames } from "./named-scenarios.ts";
export { readScenario } from "./read-scenario.ts";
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

import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import { checkProxy, type ProxyUnderTest } from "../check/check-proxy.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import { proxyEngines } from "../formats/proxies/proxy-formats.ts";
import { findLabFailure } from "../harness/proxies/lab-health.ts";
import {
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  validateScenarios,
} from "../harness/proxies/lab-scenarios.ts";
import type { ProxyEndpoints } from "../harness/proxies/proxy-endpoints.ts";
import type { NodeAddresses } from "../harness/proxies/proxy-lab.ts";
import type { ScenarioVerdict } from "../model/check-report.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { type Contract, ContractError, inconclusive } from "./contract.ts";

/**
 * The proxy under test: a configuration for HAProxy, nginx or Caddy, or a proxy that is already
 * running.
 */
export type ProxySubject =
  | { readonly config: SourceText }
  | { readonly entrances: ProxyEndpoints; readonly places: readonly NodeAddresses[] };

/** Options for `proxyContract`. */
export interface ProxyContractOptions {
  /** The scenarios to include. Must not be empty. Default: all. */
  readonly scenarios?: readonly LabScenarioName[];
  readonly signal?: AbortSignal;
}

const subjectRule = is.matching(
  "a proxy such as { config: { file, text } }",
  (value) => "config" in Object(value) || "entrances" in Object(value),
);

/**
 * Returns the contract for a proxy in front of an lnd cluster, with one case per scenario. Each
 * case starts its own cluster and the real proxy on this machine, and takes several seconds.
 *
 * @example
 * const proxy = { config: { file: "haproxy.cfg", text } };
 * for (const { name, run } of proxyContract().cases) test(name, () => run(proxy));
 */
export function proxyContract(options: ProxyContractOptions = {}): Contract<ProxySubject> {
  checkOptions("proxyContract", options, proxyContractTable);
  const { scenarios = labScenarioNames, signal } = options;
  validateScenarios(scenarios);
  return {
    name: "a proxy in front of an lnd cluster",
    cases: scenarios.map((name) => ({
      id: `scenarios/${name}`,
      name: `it finds the leader in the scenario: ${labScenarios[name].title}`,
      run: async (subject) => {
        subjectRule(subject, "run: the subject");
        const [verdict] = await checkProxy({
          clock: createRealClock(),
          random: createSystemRandom(),
          proxy: toProxyUnderTest(subject),
          subject: "config" in subject ? subject.config.file : "the proxy",
          scenarios: [name],
          signal,
        });
        if (verdict === undefined) throw inconclusive(`the scenario ${name} was not run`);
        const labFailure = findLabFailure(verdict);
        if (labFailure !== undefined) throw inconclusive(`the lab itself failed: ${labFailure}`);
        assertPassed(verdict);
      },
    })),
  };
}

function toProxyUnderTest(subject: ProxySubject): ProxyUnderTest {
  if (!("config" in subject)) return { kind: "running", ...subject };
  const { config } = subject;
  const { name } = fileKindOf(config);
  const engine = (Object.keys(proxyEngines) as (keyof typeof proxyEngines)[]).find(
    (engineName) => engineName === name,
  );
  if (engine !== undefined) return { kind: "config", engine, source: config };
  throw inconclusive(`${config.file} is a ${name} file: no proxy can be started with it here`);
}

function assertPassed({ holds: hasPassed, demands, measures }: ScenarioVerdict): void {
  if (hasPassed) return;
  const unmetRequirements = demands.filter((demand) => !demand.holds);
  const exceededMeasures = measures.filter(
    ({ value, limit }) => limit !== undefined && value > limit,
  );
  throw new ContractError(
    [
      ...unmetRequirements.map(({ name, detail }) => `not met: ${name}: ${detail}`),
      ...exceededMeasures.map(
        ({ name, value, limit, unit }) => `${name}: ${value} ${unit}, at most ${limit}`,
      ),
    ].join("\n"),
  );
}

/** The accepted option names, for rejecting typos. */
const proxyContractTable: OptionTable<ProxyContractOptions> = {
  scenarios: is.list(is.string),
  signal: is.signal,
};

import { detectFileKind } from "@leaderlab/check-formats";
import {
  analyzeFile,
  explainProxyScenarios,
  explainsRequirement,
  readIgnoreComments,
  silenceFindings,
  toFinding,
  validateSource,
} from "@leaderlab/check-lint";
import {
  type Finding,
  formatNotice,
  isFailure,
  type Requirement,
  type SourceText,
} from "@leaderlab/check-model";
import { type NodeAddresses, proxyEngines } from "@leaderlab/check-proxies";
import {
  checkProxy,
  findLabFailure,
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  type ProxyEndpoints,
  type ProxyUnderTest,
  trafficScenarioNames,
  validateScenarios,
} from "@leaderlab/check-proxy-runner";
import { describeTraffic } from "@leaderlab/check-report";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import { getRecoveryMs, idleLimitNotice } from "../pipeline/run-proxy.ts";
import { type Contract, ContractError, inconclusive } from "./contract.ts";
import { reportSetupOnce } from "./report-once.ts";

/**
 * The proxy under test: a configuration for HAProxy, nginx, Caddy, Traefik or Envoy, or a proxy that is already
 * running. `entrances` are the addresses that its clients dial, and `places` the local addresses at
 * which it expects nodes. Each case starts simulated nodes there.
 */
export type ProxySubject =
  | { readonly config: SourceText }
  | { readonly entrances: ProxyEndpoints; readonly places: readonly NodeAddresses[] };

/** Options for `proxyContract`. */
export interface ProxyContractOptions {
  /** The scenarios to include. Must not be empty. Default: all. */
  readonly scenarios?: readonly LabScenarioName[];
  /**
   * Whether a case also fails for traffic that you may not have, as with `--strict`. WebSockets that
   * do not open are one example. Default: false.
   */
  readonly isStrict?: boolean;
  readonly signal?: AbortSignal;
}

const isAddress = (value: unknown, ...ports: readonly string[]) => {
  const fields: Record<string, unknown> = Object(value);
  const isPort = (port: unknown) =>
    Number.isInteger(port) && Number(port) > 0 && Number(port) < 65_536;
  return typeof fields["host"] === "string" && ports.every((name) => isPort(fields[name]));
};

const validateSubject = is.matching(
  "a proxy such as { config: { file, text } } or { entrances, places }",
  (value) => "config" in Object(value) || "entrances" in Object(value),
);

const validateEndpoints = is.matching(
  'an object with rest, grpc or both, such as { rest: { host: "127.0.0.1", port: 8443, isTls: true } }',
  (value) => {
    const { rest, grpc } = Object(value);
    const endpoints = [rest, grpc].filter((item) => item !== undefined);
    const isEndpoint = (item: unknown) =>
      isAddress(item, "port") && typeof Object(item).isTls === "boolean";
    return endpoints.length > 0 && endpoints.every(isEndpoint);
  },
);

const validateNodeAddresses = is.matching(
  'a list of two or more nodes, each such as { host: "127.0.0.1", grpcPort: 10009, restPort: 8080 }',
  (value) =>
    Array.isArray(value) &&
    value.length >= 2 &&
    value.every((item) => isAddress(item, "grpcPort", "restPort")),
);

/**
 * Returns the contract for a proxy in front of an lnd cluster, with one case per scenario. Each
 * case starts its own cluster and the real proxy on this machine, and takes several seconds, or
 * 65 s for the idle streams of a running proxy. If a busy machine disturbs a case, it is repeated for
 * up to three minutes. With node:test, a passing case prints its warnings and the traffic that it carried.
 *
 * @example
 * const proxy = { config: { file: "haproxy.cfg", text } };
 * for (const { name, run } of proxyContract().cases) test(name, (t) => run(proxy, t));
 */
export function proxyContract(options: ProxyContractOptions = {}): Contract<ProxySubject> {
  checkOptions("proxyContract", options, proxyContractTable);
  const { scenarios = labScenarioNames, ...settings } = options;
  validateScenarios(scenarios);
  return {
    name: "a proxy in front of an lnd cluster",
    cases: reportSetupOnce(
      scenarios.map((name) => ({
        id: `scenarios/${name}`,
        name: `it finds the leader in the scenario: ${labScenarios[name].title}`,
        run: async (subject, context) => {
          validateSubject(subject, "run: the subject");
          const remarks = await runCase(name, subject, settings);
          for (const remark of remarks) context?.diagnostic?.(remark);
        },
      })),
    ),
  };
}

/** Runs one scenario, and judges it as `check` does. Resolves with the remarks on a pass. */
async function runCase(
  name: LabScenarioName,
  subject: ProxySubject,
  { isStrict, signal }: Omit<ProxyContractOptions, "scenarios">,
): Promise<readonly string[]> {
  const proxy = toProxyUnderTest(subject);
  const file =
    proxy.kind === "config" ? await analyzeFile(proxy.source, { contract: "serving" }) : undefined;
  const minNodes = trafficScenarioNames.includes(name) ? 1 : 2;
  const verdicts = await checkProxy({
    clock: createRealClock(),
    random: createSystemRandom(),
    proxy,
    subject: proxy.kind === "config" ? proxy.source.file : "the proxy",
    scenarios: [name],
    ...(file && { recoveryMs: getRecoveryMs(file) }),
    ...(file?.nodes !== undefined && file.nodes >= minNodes && { nodes: file.nodes }),
    signal,
  });
  const labFailure = verdicts.map(findLabFailure).find(Boolean);
  if (labFailure !== undefined) throw inconclusive(`the lab itself failed: ${labFailure}`);
  const known = file?.violations ?? [];
  const { matches, scenarios } = explainProxyScenarios(known, verdicts, file?.facts);
  const [verdict] = scenarios;
  if (verdict === undefined) throw inconclusive(`the scenario ${name} was not run`);
  const missed = [...verdict.demands.filter(({ holds }) => !holds), ...(verdict.tolerated ?? [])];
  const isFromRun = (match: (typeof matches)[number]) =>
    !known.some((other) => other === match) ||
    missed.some(({ id }) => explainsRequirement(match, id));
  // What only the rules find belongs to no scenario, so the steady state reports it.
  const onlyRead = name === "steady" ? matches.filter((match) => !isFromRun(match)) : [];
  const { comments } = readIgnoreComments(proxy.kind === "config" ? [proxy.source] : []);
  const findings = [
    ...matches.filter(isFromRun).map(toFinding),
    ...silenceFindings({ findings: onlyRead.map(toFinding) }, comments).findings,
  ];
  const lines = [...missed.map(describeMiss), ...findings.map(describeFinding)];
  const hasFailure = findings.some((finding) => isFailure(finding, { isStrict }));
  if (!verdict.holds || hasFailure) throw new ContractError(lines.join("\n"));
  if (name === "steady" && file?.unjudged?.length)
    throw inconclusive(file.unjudged.map(formatNotice).join("\n"));
  if (findings.some(({ condition }) => condition !== undefined))
    throw inconclusive(findings.map(({ rule, message }) => `${rule}: ${message}`).join("\n"));
  const isUnscaled = name === "idle" && proxy.kind === "running";
  const limits = isUnscaled ? [`not checked: ${idleLimitNotice.message}`] : [];
  return [...describeTraffic(scenarios), ...lines, ...limits];
}

const describeMiss = ({ name, detail }: Requirement) => `not met: ${name}: ${detail}`;
const describeFinding = ({ rule, advice }: Finding) => `${rule}: ${advice}`;

function toProxyUnderTest(subject: ProxySubject): ProxyUnderTest {
  if (!("config" in subject)) {
    validateEndpoints(subject.entrances, "run: the subject's entrances");
    validateNodeAddresses(subject.places, "run: the subject's places");
    return { kind: "running", endpoints: subject.entrances, backends: subject.places };
  }
  const { config } = subject;
  validateSource(config, "run: the subject's config");
  const { name } = detectFileKind(config);
  const engine = (Object.keys(proxyEngines) as (keyof typeof proxyEngines)[]).find(
    (engineName) => engineName === name,
  );
  if (engine !== undefined) return { kind: "config", engine, source: config };
  throw inconclusive(`${config.file} is a ${name} file: no proxy can be started with it here`);
}

const proxyContractTable: OptionTable<ProxyContractOptions> = {
  scenarios: is.list(is.string),
  isStrict: is.boolean,
  signal: is.signal,
};

import { type CheckSettings, checkSettingTable, validateSettings } from "@leaderlab/check-lint";
import {
  type CheckContract,
  type CheckReport,
  formatExpected,
  getExpectedResult,
  heldStates,
  type ProbeRole,
} from "@leaderlab/check-model";
import { type RunLncli, timeScenarios } from "@leaderlab/check-probes";
import { casesOf, type ReportCase } from "@leaderlab/check-report";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import { checkCommand } from "../pipeline/check-command.ts";
import { checkUrl } from "../pipeline/check-url.ts";
import { type Contract, ContractError, inconclusive } from "./contract.ts";
import { reportSetupOnce } from "./report-once.ts";

/** The probe under test. It is checked once for all cases that use this object. */
export type ProbeSubject = { readonly command: string } | { readonly url: string };

/** Options for `probeContract`. */
export interface ProbeContractOptions
  extends Pick<CheckSettings, "shells" | "ports" | "timeoutMs" | "signal"> {
  /** Which nodes should get traffic. Default: `serving`. */
  readonly contract?: CheckContract;
  /** What the probe's result is used for. Default: `readiness`. */
  readonly role?: ProbeRole;
  /** The implementation of `lncli`, from `leaderlab/lncli`. Required if the command calls it. */
  readonly lncli?: RunLncli;
}

const validateSubject = is.matching(
  "a probe such as { command } or { url }",
  (value) => "command" in Object(value) || "url" in Object(value),
);

/**
 * Returns the contract for a probe: it breaks no rule, gives the right result in each state, and
 * passes each scenario. A command runs in the current folder, and finds its node in the variables
 * `LND_REST_URL`, `LND_GRPC_HOST`, `LND_CERT_PATH` and `LND_MACAROON_PATH`.
 *
 * **The command runs in this machine's real shell, without a sandbox. Only pass commands that you
 * trust.**
 *
 * @example
 * const probe = { command: "timeout 4 lncli state | grep -q SERVER_ACTIVE" };
 * const { cases } = probeContract({ lncli, timeoutMs: 5000 });
 * for (const { name, run } of cases) test(name, (t) => run(probe, t));
 */
export function probeContract(
  rawOptions: WithDurations<ProbeContractOptions> = {},
): Contract<ProbeSubject> {
  const options = checkOptions("probeContract", rawOptions, probeContractTable);
  validateSettings(options);
  const { contract = "serving", role = "readiness" } = options;
  const reports = new WeakMap<ProbeSubject, Promise<CheckReport>>();
  const getReport = (subject: ProbeSubject) => {
    validateSubject(subject, "run: the subject");
    const pendingReport = reports.get(subject) ?? checkSubject(subject, options);
    reports.set(subject, pendingReport);
    return pendingReport;
  };
  const createCase = (id: string, name: string, includes: (caseId: string) => boolean) => ({
    id,
    name,
    run: async (subject: ProbeSubject) => {
      const report = await getReport(subject);
      assertNoProblems(report);
      assertPassed(casesOf(report).filter((item) => includes(item.id)));
    },
  });
  const states = heldStates.filter(
    (state) => getExpectedResult(role, state, contract) !== "either",
  );
  const scenarios = role === "waiter" ? [] : timeScenarios;
  return {
    name: `the ${role} probe of an lnd, contract "${contract}"`,
    cases: reportSetupOnce([
      createCase("rules", "it breaks no rule", (id) => !/^(states|scenarios)\//.test(id)),
      ...states.map((state) => {
        const name = `${formatExpected(role, getExpectedResult(role, state, contract))} in ${state}`;
        const matches = (id: string) => id.startsWith("states/") && id.endsWith(`/${state}`);
        return createCase(`states/${state}`, name, matches);
      }),
      ...scenarios.map(({ name }) => {
        const matches = (id: string) => id.startsWith("scenarios/") && id.includes(`/${name}/`);
        return createCase(`scenarios/${name}`, `it passes the scenario: ${name}`, matches);
      }),
    ]),
  };
}

function checkSubject(subject: ProbeSubject, options: ProbeContractOptions): Promise<CheckReport> {
  const baseSettings = { ...options, clock: createRealClock(), random: createSystemRandom() };
  const settings = { ...baseSettings, isOnMachine: true };
  return "command" in subject
    ? checkCommand(subject.command, settings)
    : checkUrl(subject.url, settings);
}

function assertNoProblems({ problems }: CheckReport): void {
  if (problems.length > 0) throw inconclusive(`it could not be run: ${problems.join("; ")}`);
}

function assertPassed(cases: readonly ReportCase[]): void {
  if (cases.every(({ outcome }) => outcome === "skipped")) throw inconclusive("it was not checked");
  const failed = cases.filter(({ outcome }) => outcome === "failed");
  if (failed.length === 0) return;
  const messages = failed.map(({ message, detail }) => [message, ...detail].join("\n  "));
  throw new ContractError(messages.join("\n"));
}

const probeContractTable: OptionTable<ProbeContractOptions> = {
  contract: true,
  role: true,
  lncli: checkSettingTable.lncli,
  shells: checkSettingTable.shells,
  ports: checkSettingTable.ports,
  timeoutMs: checkSettingTable.timeoutMs,
  signal: checkSettingTable.signal,
};

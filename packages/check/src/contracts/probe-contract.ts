import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { checkOptions, type OptionTable } from "@leaderlab/options";
import { validateSettings } from "../check/check-settings.ts";
import { type CheckSettings, checkCommand, checkUrl } from "../check/index.ts";
import { type CheckContract, type CheckReport, heldStates } from "../model/check-report.ts";
import { expectedOf } from "../model/deployment/expected-of.ts";
import type { ProbeRole } from "../model/deployment/probe.ts";
import { expectedWord } from "../model/verdict-words.ts";
import { timeScenarios } from "../play/over-time/index.ts";
import type { RunLncli } from "../play/run/run-settings.ts";
import { casesOf, type ReportCase } from "../report/report-case.ts";
import { type Contract, ContractError, inconclusive } from "./contract.ts";

/** The probe under test. It is checked once, however many cases use the result. */
export type ProbeSubject = { readonly command: string } | { readonly url: string };

/** Options of the probe contract. */
export interface ProbeContractOptions
  extends Pick<CheckSettings, "shells" | "ports" | "timeoutMs" | "signal"> {
  /** Default: serving. */
  readonly contract?: CheckContract;
  /** Default: readiness. */
  readonly role?: ProbeRole;
  /** What `lncli` is in a command. */
  readonly lncli?: RunLncli;
}

/**
 * The contract for a probe, as cases: it breaks no rule, gives the right result in each state the contract covers, and
 * passes each scenario. The subject's command runs on this machine.
 */
export function probeContract(options: ProbeContractOptions = {}): Contract<ProbeSubject> {
  checkOptions("probeContract", options, probeContractTable);
  validateSettings(options);
  const { contract = "serving", role = "readiness" } = options;
  const reports = new WeakMap<ProbeSubject, Promise<CheckReport>>();
  const reportOf = (subject: ProbeSubject) => {
    const known = reports.get(subject) ?? check(subject, options);
    reports.set(subject, known);
    return known;
  };
  const caseOf = (id: string, name: string, isPart: (caseId: string) => boolean) => ({
    id,
    name,
    run: async (subject: ProbeSubject) => {
      const report = await reportOf(subject);
      couldRun(report);
      holds(casesOf(report).filter((one) => isPart(one.id)));
    },
  });
  const states = heldStates.filter((state) => expectedOf(role, state, contract) !== "either");
  const scenarios = role === "waiter" ? [] : timeScenarios;
  return {
    name: `the ${role} probe of an lnd, contract "${contract}"`,
    cases: [
      caseOf("rules", "it breaks no rule", (id) => !/^(states|scenarios)\//.test(id)),
      ...states.map((state) => {
        const name = `${expectedWord(role, expectedOf(role, state, contract))} in ${state}`;
        const isIt = (id: string) => id.startsWith("states/") && id.endsWith(`/${state}`);
        return caseOf(`states/${state}`, name, isIt);
      }),
      ...scenarios.map(({ name }) => {
        const isIt = (id: string) => id.startsWith("scenarios/") && id.includes(`/${name}/`);
        return caseOf(`scenarios/${name}`, `it passes the scenario: ${name}`, isIt);
      }),
    ],
  };
}

function check(subject: ProbeSubject, options: ProbeContractOptions): Promise<CheckReport> {
  const given = { ...options, clock: createRealClock(), random: createSystemRandom() };
  const settings = { ...given, isOnMachine: true };
  return "command" in subject
    ? checkCommand(subject.command, settings)
    : checkUrl(subject.url, settings);
}

function couldRun({ problems }: CheckReport): void {
  if (problems.length > 0) throw inconclusive(`it could not be run: ${problems.join("; ")}`);
}

function holds(cases: readonly ReportCase[]): void {
  if (cases.every(({ outcome }) => outcome === "skipped")) throw inconclusive("it was not checked");
  const failed = cases.filter(({ outcome }) => outcome === "failed");
  if (failed.length === 0) return;
  const said = failed.map(({ message, detail }) => [message, ...detail].join("\n  "));
  throw new ContractError(said.join("\n"));
}

/** The options of `probeContract`. */
const probeContractTable: OptionTable<ProbeContractOptions> = {
  contract: true,
  role: true,
  lncli: true,
  shells: true,
  ports: { rest: true, rpc: true },
  timeoutMs: true,
  signal: true,
};

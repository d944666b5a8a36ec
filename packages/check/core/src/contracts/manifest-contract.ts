import { checkSettingTable, validateSettings } from "@leaderlab/check-lint";
import type { CheckReport, SurvivalAnswer } from "@leaderlab/check-model";
import { casesOf, overallOutcome } from "@leaderlab/check-report";
import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import { type CheckPathsOptions, checkPaths, helmTable } from "../pipeline/project/check-paths.ts";
import { type Contract, ContractError, inconclusive } from "./contract.ts";
import { reportSetupOnce } from "./report-once.ts";

/** A manifest, a folder of manifests or a chart. It is checked once for all cases that use this object. */
export interface ManifestSubject {
  readonly path: string;
}

/** Options for `manifestContract`. */
export interface ManifestContractOptions
  extends Pick<
    CheckPathsOptions,
    | "contract"
    | "kubernetes"
    | "lndVersion"
    | "asCluster"
    | "helm"
    | "ignore"
    | "isStrict"
    | "signal"
  > {
  /** What the cluster must survive. Pass an empty list for a single node. Default: a failover, a rollout and a drain. */
  readonly survives?: readonly SurvivalAnswer["question"][];
}

const questions = ["failover", "rollout", "drain"] as const;

/**
 * Returns the contract for a deployment: it passes `leaderlab check`, and its cluster survives a
 * failover, a rollout and a drain. Probes run in the virtual shell. A part that the files do
 * not show, such as the Service, makes the cases inconclusive.
 *
 * @example
 * const manifest = { path: "deploy/lnd.yaml" };
 * for (const { name, run } of manifestContract().cases) test(name, (t) => run(manifest, t));
 */
export function manifestContract(
  rawOptions: ManifestContractOptions = {},
): Contract<ManifestSubject> {
  const options = checkOptions("manifestContract", rawOptions, manifestContractTable);
  validateSettings(options);
  const { survives = questions, ...settings } = options;
  const results = new WeakMap<ManifestSubject, Promise<readonly CheckReport[]>>();
  const getReports = (subject: ManifestSubject) => {
    is.string(subject?.path, "run: the subject's path");
    const reports =
      results.get(subject) ?? checkPaths([subject.path], { ...settings, hasNoFixes: true });
    results.set(subject, reports);
    return reports;
  };
  return {
    name: `a deployment of lnd, contract "${settings.contract ?? "serving"}"`,
    cases: reportSetupOnce([
      {
        id: "rules",
        name: "it breaks no rule, and its probes are right in every state",
        run: async (subject) => assertPassed(await getReports(subject)),
      },
      ...survives.map((question) => ({
        id: `survives/${question}`,
        name: `it survives a ${question}`,
        run: async (subject: ManifestSubject) =>
          assertSurvives(await getReports(subject), question),
      })),
    ]),
  };
}

function assertPassed(reports: readonly CheckReport[]): void {
  const failed = reports.flatMap(casesOf).filter(({ outcome }) => outcome === "failed");
  if (failed.length > 0)
    throw new ContractError(failed.map(({ name, message }) => `${name}: ${message}`).join("\n"));
  if (overallOutcome(reports) !== "holds")
    throw explainInconclusive(reports, "it has no lnd probe, proxy or configuration");
}

function assertSurvives(
  reports: readonly CheckReport[],
  question: SurvivalAnswer["question"],
): void {
  const answers = reports
    .flatMap(({ survivals = [] }) => survivals)
    .flatMap((item) => item.answers)
    .filter((item) => item.question === question);
  const failed = answers.filter(({ holds, isUnknown }) => !holds && !isUnknown);
  if (failed.length > 0) throw new ContractError(failed.map(({ detail }) => detail).join("\n"));
  if (answers.length === 0 || reports.some(({ problems }) => problems.length > 0)) {
    throw explainInconclusive(
      reports,
      `no ${question} was simulated: that needs Kubernetes workloads with leader election, or asCluster`,
    );
  }
}

function explainInconclusive(reports: readonly CheckReport[], fallback: string): ContractError {
  return inconclusive(reports.flatMap(({ problems }) => problems).join("; ") || fallback);
}

const manifestContractTable: OptionTable<ManifestContractOptions> = {
  contract: true,
  kubernetes: true,
  lndVersion: is.string,
  asCluster: true,
  helm: helmTable,
  ignore: checkSettingTable.ignore,
  isStrict: is.boolean,
  signal: is.signal,
  survives: is.list(is.oneOf(questions)),
};

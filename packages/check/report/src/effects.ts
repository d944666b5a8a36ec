import { rulesById } from "@leaderlab/check-lint";
import {
  type CheckReport,
  type Finding,
  failsCheck,
  formatList,
  formatVerdict,
  isFailure,
  isInContainer,
  type Measure,
  type ProbeRole,
  quotesFinding,
  type Requirement,
  type ScenarioVerdict,
  type StateVerdict,
  severalReadyMeasure,
  type TruthTable,
} from "@leaderlab/check-model";
import { pluralize, visibleText } from "@leaderlab/text";
import { formatAmount, formatMeasure, isWithinLimit } from "./report-case.ts";
import { shortText } from "./short-text.ts";

/** A failure that the runs showed, in a few words. */
export interface Effect {
  readonly text: string;
  /** The probe, container or proxy that failed. */
  readonly subject: string;
  /** The finding that explains it. Undefined if the runs do not single one out. */
  readonly cause: Finding | undefined;
}

interface WrongState {
  readonly table: TruthTable;
  readonly row: StateVerdict;
  readonly cause: Finding | undefined;
}

/** Condenses a report's wrong states and failed scenarios, and attributes them to its findings. */
export function listEffects(report: CheckReport): readonly Effect[] {
  const failures = report.findings.filter((finding) => isFailure(finding, report));
  const states = report.tables.flatMap((table) =>
    table.rows
      .filter(failsCheck)
      .map((row) => ({ table, row, cause: findStateCause(table, row, failures) })),
  );
  const failed = Map.groupBy(report.scenarios.filter(failsCheck), ({ subject }) => subject);
  return [
    ...describeStates(states),
    ...[...failed].flatMap(([subject, scenarios]) => {
      const ownStates = states.filter(({ table }) => isInContainer(table.probe, subject));
      return describeScenarios(scenarios, ownStates, failures).map((item) => ({
        ...item,
        subject,
      }));
    }),
  ];
}

const maxEffects = 2;

/** Joins the first few effects into one line. */
export function joinEffects(effects: readonly Effect[]): string {
  const texts = [...new Set(effects.map(({ text }) => visibleText(text)))];
  return texts.slice(0, maxEffects).join("; ");
}

function findStateCause(table: TruthTable, row: StateVerdict, failures: readonly Finding[]) {
  const candidates = failures.filter(({ subject }) => isInContainer(table.probe, subject));
  return (
    candidates.find(({ rule, severity }) =>
      rulesById[rule].explainsState?.(row, table, severity),
    ) ?? findOnly(candidates.filter(({ subject }) => subject === table.probe))
  );
}

function findOnly<Item>(items: readonly Item[]): Item | undefined {
  return new Set(items).size === 1 ? items[0] : undefined;
}

/** Describes wrong states, such as `ready in WAITING_TO_START and 5 more states`. */
function describeStates([first, ...rest]: readonly WrongState[]): readonly Effect[] {
  if (first === undefined) return [];
  const { table, row, cause } = first;
  const isAlike = (other: WrongState) =>
    other.table === table && other.cause === cause && other.row.verdict === row.verdict;
  const rows = [row, ...rest.filter(isAlike).map((other) => other.row)];
  const names = rows.map(({ state }) => state);
  // A failure on a serving node matters most, and the probe's output is often the only clue to it.
  const serving = rows.find(({ state }) => state === "SERVER_ACTIVE");
  const list =
    names.length > 2
      ? `${(serving ?? row).state} and ${pluralize(names.length - 1, "more state")}`
      : formatList(names);
  const output = serving?.runs.find((run) => run.outcome !== "success")?.output.trim() ?? "";
  const clue = output === "" ? "" : `, with the output "${shortText(output, 160)}"`;
  const isInMessage = clue === "" && names.every((name) => cause?.states?.includes(name));
  const text = `${formatVerdict(table.role, row.verdict)} in ${list}${clue}`;
  return [
    ...(isInMessage ? [] : [{ text, subject: table.probe, cause }]),
    ...describeStates(rest.filter((other) => !isAlike(other))),
  ];
}

/** Describes the worst value of each exceeded limit, and the first case of each unmet requirement. */
function describeScenarios(
  scenarios: readonly ScenarioVerdict[],
  states: readonly WrongState[],
  failures: readonly Finding[],
): readonly Omit<Effect, "subject">[] {
  const findProbeCause = (roles: readonly ProbeRole[], expected: StateVerdict["expected"]) =>
    findOnly(
      states
        .filter(({ table, row }) => roles.includes(table.role) && row.expected === expected)
        .map(({ cause }) => cause),
    );
  const findUnreadyCause = () => findProbeCause(["readiness", "startup"], "yes");
  const findMeasureCause = ({ name, unit }: Measure) => {
    if (unit === "count") return findProbeCause(["liveness", "startup"], "yes");
    return name === severalReadyMeasure ? findProbeCause(["readiness"], "no") : findUnreadyCause();
  };
  const unmet = scenarios.flatMap(({ scenario, demands }) =>
    demands.filter(({ holds }) => !holds).map((demand) => ({ ...demand, scenario })),
  );
  // A requirement that names its rule already describes the limit that its scenario exceeded.
  const exceeded = scenarios
    .filter(({ demands }) => demands.every(({ holds, rule }) => holds || rule === undefined))
    .flatMap(({ scenario, measures }) => measures.map((measure) => ({ ...measure, scenario })))
    .filter((measure) => !isWithinLimit(measure))
    .toSorted((a, b) => b.value - a.value);
  const requirements = keepFirstByName(unmet).flatMap((demand) => {
    const { scenario, rule, detail, name } = demand;
    const cause = rule ? failures.find((finding) => finding.rule === rule) : findUnreadyCause();
    return isShownElsewhere(demand, cause)
      ? []
      : [{ text: `${detail || name} (${scenario})`, cause }];
  });
  const limits = keepFirstByName(exceeded).map((measure) => ({
    text: `${describeMeasure(measure)} (${measure.scenario})`,
    cause: findMeasureCause(measure),
  }));
  return [...requirements, ...limits];
}

const keepFirstByName = <Item extends { readonly name: string }>(items: readonly Item[]) =>
  items.filter((item) => items.find(({ name }) => name === item.name) === item);

/** Returns whether a measure, the cluster's survival or the finding itself reports a requirement. */
function isShownElsewhere(demand: Requirement, cause: Finding | undefined): boolean {
  if (demand.id === "no-needless-restarts" || demand.id === "one-node-serves") return true;
  if (cause === undefined) return false;
  return quotesFinding(demand) || (demand.id !== undefined && demand.id === cause.requirement);
}

function describeMeasure(measure: Measure): string {
  if (measure.unit === "count") return `${formatAmount(measure)} ${measure.name}`;
  return measure.name === severalReadyMeasure
    ? `several nodes ready for ${formatAmount(measure)}`
    : formatMeasure(measure);
}

import { parseDuration } from "@leaderlab/clock";
import { allowsHandover, handoverRule, minWatchdogTtlSeconds } from "@leaderlab/lnd-timing";
import type { ParsedScenario, ScenarioStep } from "./scenario.ts";

/** A setting or step that contradicts the rest of its scenario. */
export interface Mistake {
  readonly path: (string | number)[];
  readonly message: string;
}

/** The steps that signal a process. */
export const processVerbs = [
  "start",
  "terminate",
  "stop",
  "restart",
  "kill",
  "pause",
  "resume",
  "wipe",
] as const;

const needsPostgres = "needs `database: postgres`";

/** Finds the mistakes that the schema cannot see, because they involve several fields. */
export function findMistakes(scenario: ParsedScenario): readonly Mistake[] {
  const { noPasswordFile = [], wrongPassword = [], restartDelay, supervised, steps } = scenario;
  return [
    ...noPasswordFile.flatMap((name, index) =>
      toMistakes(
        ["noPasswordFile", index],
        wrongPassword.includes(name)
          ? `${name} is also listed under wrongPassword; remove one of them`
          : checkNode(name, scenario),
      ),
    ),
    ...toMistakes(
      ["restartDelay"],
      restartDelay !== undefined && !supervised ? "needs `supervised: true`" : undefined,
    ),
    ...toMistakes(
      ["fence"],
      scenario.fence && scenario.database === "etcd"
        ? "data in etcd cannot be fenced; remove `database: etcd`"
        : undefined,
    ),
    ...toMistakes(
      ["watchdog"],
      scenario.watchdog && (parseDuration(scenario.ttl) ?? 0) < minWatchdogTtlSeconds * 1000
        ? `it can kill a healthy node whose TTL is ${scenario.ttl}; set \`ttl: ${minWatchdogTtlSeconds}s\` or more`
        : undefined,
    ),
    ...toMistakes(
      ["handover"],
      scenario.handover && !allowsHandover(scenario)
        ? `it ${handoverRule.reason}; set \`watchdog: true\` and \`fence: true\``
        : undefined,
    ),
    ...steps.flatMap((step, index) => findStepMistakes(step, ["steps", index], scenario)),
  ];
}

/** Returns true if `name` is one of the scenario's etcd clients, which may have any name. */
export function isClient(name: string, { steps }: Pick<ParsedScenario, "steps">): boolean {
  return steps.some(({ etcd }) => etcd?.by === name);
}

function findStepMistakes(
  step: ScenarioStep,
  path: Mistake["path"],
  scenario: ParsedScenario,
): readonly Mistake[] {
  const { unlock, call, admin, inject } = step;
  const lacksPostgres = scenario.database !== "postgres";
  const checkTarget = (verb: (typeof processVerbs)[number], name: string | undefined) => {
    if (name === "postgres")
      return lacksPostgres && !isClient(name, scenario) ? needsPostgres : undefined;
    // The other steps can also name etcd clients, so their names are checked when they run.
    return verb === "terminate" || verb === "wipe" ? checkProcess(name, scenario) : undefined;
  };
  const checkNodeOrLeader = (name: string | undefined) =>
    name === "lnd" ? undefined : checkNode(name, scenario);
  const owner = admin !== undefined && "node" in admin ? admin.node : undefined;
  return [
    ...processVerbs.flatMap((verb) => toMistakes([...path, verb], checkTarget(verb, step[verb]))),
    ...toMistakes([...path, "unlock"], checkNodeOrLeader(unlock)),
    ...toMistakes([...path, "call", "node"], checkNodeOrLeader(call?.node)),
    ...toMistakes([...path, "admin", "node"], checkNodeOrLeader(owner)),
    ...toMistakes(
      [...path, "inject"],
      inject?.kind === "tableLock" && lacksPostgres ? `tableLock ${needsPostgres}` : undefined,
    ),
    ...toMistakes(
      [...path, "inject"],
      inject?.kind === "lndError"
        ? "lndError affects only an app's calls, and a scenario has no app; inject it into a lab"
        : undefined,
    ),
  ];
}

function checkNode(name: string | undefined, { nodes }: ParsedScenario): string | undefined {
  if (name === undefined || isOneOf(name, "lnd", nodes)) return undefined;
  return `${name} is not a node; use ${formatRange("lnd", nodes)}`;
}

function checkProcess(name: string | undefined, scenario: ParsedScenario): string | undefined {
  const { nodes, etcdMembers = 1, database } = scenario;
  const members = etcdMembers > 1 ? etcdMembers : 0;
  if (name === undefined || name === "etcd" || name === "lnd") return undefined;
  if (isOneOf(name, "lnd", nodes) || isOneOf(name, "etcd", members)) return undefined;
  const choices = [
    formatRange("lnd", nodes),
    "etcd",
    ...(members > 0 ? [formatRange("etcd", members)] : []),
    ...(database === "postgres" ? ["postgres"] : []),
  ];
  return `${name} is not a process; use one of ${choices.join(", ")}`;
}

function isOneOf(name: string, prefix: string, count: number): boolean {
  const [, actualPrefix, number] = /^(\w+)-([1-9]\d*)$/.exec(name) ?? [];
  return actualPrefix === prefix && Number(number) <= count;
}

function formatRange(prefix: string, count: number): string {
  return count === 1 ? `${prefix}-1` : `${prefix}-1 to ${prefix}-${count}`;
}

function toMistakes(path: Mistake["path"], message: string | undefined): readonly Mistake[] {
  return message === undefined ? [] : [{ path, message }];
}

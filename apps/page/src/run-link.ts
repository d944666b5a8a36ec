import { parseDuration } from "@leaderlab/clock";
import type { TimedStep } from "@leaderlab/experiments/memory";
import { allowsHandover, minWatchdogTtlSeconds } from "@leaderlab/lnd-timing";
import { buildFault, type FaultType, formatFaultId, isFaultType } from "./faults.ts";
import type { LessonScenario } from "./lessons/lesson.ts";
import type { RunSpec } from "./simulation/start-run.ts";
import type { Run } from "./view/run.ts";
import { getSafeguards } from "./view/safeguards.ts";

/** A run described by a link, with the time to show. */
export interface LinkedRun {
  readonly spec: RunSpec;
  /** The time to show. Undefined means the present. */
  readonly atMs: number | undefined;
  /** Errors in the link. */
  readonly problems: readonly string[];
}

/**
 * The maximum length of a simulated run. Opening a link replays its run from the start, so this
 * also limits how long a link takes to load.
 */
export const maxRunMs = 7_200_000;

/** The channels of the default topology, which is a line: cluster, bob, carol. */
const defaultChannels = [
  { from: "lnd", to: "bob", capacity: 1_000_000, pushed: 200_000 },
  { from: "bob", to: "carol", capacity: 500_000, pushed: 100_000 },
];

/** Returns the page's default scenario: a cluster with a proxy, probes and a client. */
export function playgroundScenario(
  nodes = 3,
  ttl = "60s",
  etcdMembers = 1,
  peers = 0,
): LessonScenario {
  const channels = defaultChannels.slice(0, peers);
  return {
    version: 3,
    nodes,
    ttl,
    ...(etcdMembers > 1 && { etcdMembers }),
    startsNodes: true,
    supervised: false,
    proxy: true,
    probes: true,
    invoices: "2s",
    peers: channels.map(({ to }) => to),
    channels,
    steps: [],
    expect: [],
  };
}

/** Returns the settings of a scenario's run that its events do not reveal. */
export function getRunSettings(scenario: LessonScenario): Pick<Run, "ttlMs" | "safeguards"> {
  return { ttlMs: parseDuration(scenario.ttl) ?? 0, safeguards: getSafeguards(scenario) };
}

/** Whether a lease TTL is long enough for the watchdog. */
export function allowsWatchdog(ttl: string): boolean {
  return (parseDuration(ttl) ?? 0) >= minWatchdogTtlSeconds * 1000;
}

const nodeVerbs = ["kill", "stop", "start", "pause", "resume"] as const;

/** A user action: a verb and its target. */
export type Action =
  | { readonly verb: (typeof nodeVerbs)[number]; readonly on: string }
  /** Asks one node of a simulation directly for an invoice, which makes it write to the database. */
  | { readonly verb: "write"; readonly on: string }
  /** `on` is `FROM:TO:SATOSHIS`. */
  | { readonly verb: "pay"; readonly on: string }
  | { readonly verb: FaultType | "heal"; readonly on: string };

/** Converts an action to a scenario step. The target `etcd` means the etcd process, not a link. */
export function toStep({ verb, on }: Action): TimedStep["step"] {
  if (isFaultType(verb)) {
    const inject = buildFault(verb, on);
    if (inject === undefined) throw new Error(`${verb} cannot happen to ${on}`);
    return { inject, as: formatFaultId(verb, on) };
  }
  if (verb === "heal") return { undo: on };
  if (verb === "write") return { call: { node: on, method: "AddInvoice" } };
  if (verb !== "pay") return { [verb]: on };
  const [from = "", to = "", satoshis] = on.split(":");
  return { pay: { from, to, satoshis: Number(satoshis) } };
}

/**
 * Builds a URL fragment such as `nodes=5&ttl=90s&seed=2&do=66s.kill.lnd-1&at=125s`, omitting
 * defaults.
 */
export function writeLink({ scenario, seed, steps }: RunSpec, atMs?: number): string {
  const defaults = playgroundScenario();
  const actions = steps.map(
    ({ atMs: stepMs, step }) => `${formatLinkTime(stepMs)}.${formatAction(step)}`,
  );
  const fields = [
    scenario.nodes !== defaults.nodes && `nodes=${scenario.nodes}`,
    scenario.etcdMembers !== undefined && `members=${scenario.etcdMembers}`,
    scenario.ttl !== defaults.ttl && `ttl=${scenario.ttl}`,
    scenario.peers.length > 0 && `peers=${scenario.peers.length}`,
    scenario.database === "postgres" && "postgres=1",
    scenario.fence === true && "fence=1",
    scenario.watchdog === true && "watchdog=1",
    scenario.handover === true && "handover=1",
    `seed=${seed}`,
    actions.length > 0 && `do=${actions.join(",")}`,
    atMs !== undefined && `at=${formatLinkTime(atMs)}`,
  ];
  return fields.filter((field) => field !== false).join("&");
}

/**
 * Formats a time without a decimal point, because dots separate the parts of an action. It rounds
 * up, so that a link to an event includes that event.
 */
function formatLinkTime(ms: number): string {
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${Math.ceil(ms)}ms`;
}

function formatAction(step: TimedStep["step"]): string {
  const [first = ""] = step.as?.split(".") ?? [];
  if (step.inject !== undefined) return isFaultType(first) ? `${step.as}` : `cut.${step.as}`;
  if (step.undo !== undefined) return `heal.${step.undo}`;
  if (step.call !== undefined) return `write.${step.call.node}`;
  if (step.pay !== undefined) return `pay.${step.pay.from}:${step.pay.to}:${step.pay.satoshis}`;
  const verb = nodeVerbs.find((type) => step[type] !== undefined);
  return `${verb}.${verb === undefined ? "" : step[verb]}`;
}

/** Parses a URL fragment. Invalid parts are reported in `problems` and otherwise ignored. */
export function readLink(hash: string): LinkedRun {
  const problems: string[] = [];
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const knownParams = new Set(
    "nodes members peers ttl postgres fence watchdog handover seed do at view".split(" "),
  );
  for (const name of fields.keys()) {
    if (!knownParams.has(name)) problems.push(`${name} is not a known parameter`);
  }
  const readInteger = (name: string, defaultValue: number, max: number) => {
    const text = fields.get(name);
    if (text === null) return defaultValue;
    const allowsZero = name === "seed" || defaultValue === 0;
    const isInRange = Number(text) <= max && (allowsZero || text !== "0");
    if (/^\d+$/.test(text) && isInRange) return Number(text);
    problems.push(`${name}=${text} is not a number up to ${max}`);
    return defaultValue;
  };
  const readDuration = (name: string, text: string) => {
    const ms = parseDuration(text);
    if (ms === undefined) problems.push(`${name}=${text} is not a duration such as 66s`);
    return ms;
  };
  const nodes = readInteger("nodes", 3, 12);
  const members = readInteger("members", 1, 7);
  const ttlMs = readDuration("ttl", fields.get("ttl") ?? "60s") ?? 60_000;
  const ttl = `${Math.min(600, Math.max(2, Math.round(ttlMs / 1000)))}s`;
  const limitTime = (field: string, ms: number | undefined) => {
    if (ms === undefined || ms <= maxRunMs) return ms;
    problems.push(`${field} is too late: a simulation lasts at most ${maxRunMs / 3_600_000} hours`);
    return undefined;
  };
  const at = fields.get("at");
  const steps = (fields.get("do") ?? "").split(",").flatMap((text) => {
    if (text === "") return [];
    const [timeText = "", verb = "", ...on] = text.split(".");
    const atMs = parseDuration(timeText);
    const target = on.join(".");
    const isValidAction = isFaultType(verb)
      ? buildFault(verb, target) !== undefined
      : [...nodeVerbs, "heal", "write"].includes(verb) ||
        /^pay\.[\w-]+:[\w-]+:[1-9]\d{0,7}$/.test(`${verb}.${target}`);
    if (atMs === undefined || !isValidAction || target === "") {
      problems.push(`do=${text} is not a valid action`);
      return [];
    }
    if (limitTime(`do=${text}`, atMs) === undefined) return [];
    return [{ atMs, step: toStep({ verb, on: target } as Action) }];
  });
  const isOn = (name: string) => readInteger(name, 0, 1) === 1;
  const spec = {
    scenario: {
      ...playgroundScenario(nodes, ttl, members, readInteger("peers", 0, defaultChannels.length)),
      ...(isOn("postgres") && { database: "postgres" as const }),
      ...readSafeguards(isOn, ttl, problems),
    },
    seed: readInteger("seed", 1, 1e9),
    steps,
  };
  const atMs = at === null ? undefined : limitTime(`at=${at}`, readDuration("at", at));
  return { spec, atMs, problems };
}

/** Reads a link's safeguards. One that lacks what it needs stays off, and is added to `problems`. */
function readSafeguards(isOn: (name: string) => boolean, ttl: string, problems: string[]) {
  const [fence, wantsWatchdog, wantsHandover] = ["fence", "watchdog", "handover"].map(isOn);
  const watchdog = wantsWatchdog && allowsWatchdog(ttl);
  const handover = wantsHandover && allowsHandover({ watchdog, fence });
  if (wantsWatchdog && !watchdog)
    problems.push(`watchdog=1 needs ttl=${minWatchdogTtlSeconds}s or more`);
  if (wantsHandover && !handover) problems.push("handover=1 needs watchdog=1 and fence=1");
  return { ...(fence && { fence }), ...(watchdog && { watchdog }), ...(handover && { handover }) };
}

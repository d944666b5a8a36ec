import type { TimedStep } from "@leaderlab/cluster/memory";
import { parseSpan } from "@leaderlab/cluster/scenarios";
import { type FaultWord, faultOf, isFaultWord, nameOfFault } from "./faults.ts";
import type { LessonScenario } from "./lessons/lesson.ts";
import type { RunSpec } from "./simulation/start-run.ts";

/** A run as a link describes it, with the moment to look at. */
export interface LinkedRun {
  readonly spec: RunSpec;
  /** Undefined: the present. */
  readonly atMs: number | undefined;
  /** What the link says and the page does not understand. */
  readonly problems: readonly string[];
}

/** Each peer of a playground has a channel from the one before it. */
const chain = [
  { from: "lnd", to: "bob", capacity: 1_000_000, pushed: 200_000 },
  { from: "bob", to: "carol", capacity: 500_000, pushed: 100_000 },
];

/** The playground of the page: a cluster with a proxy, probes and a client. */
export function playgroundScenario(
  nodes = 3,
  ttl = "60s",
  etcdMembers = 1,
  peers = 0,
): LessonScenario {
  const channels = chain.slice(0, peers);
  return {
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

const nodeWords = ["kill", "stop", "start", "pause", "resume"] as const;

/** What a person can do, as one word and what it is done to. */
export type Deed =
  | { readonly verb: (typeof nodeWords)[number]; readonly on: string }
  /** `on` is `FROM:TO:SATOSHIS`. */
  | { readonly verb: "pay"; readonly on: string }
  | { readonly verb: FaultWord | "heal"; readonly on: string };

/** A deed as a scenario's step. `etcd` alone as a link means etcd's process. */
export function stepOf({ verb, on }: Deed): TimedStep["step"] {
  if (isFaultWord(verb)) {
    const inject = faultOf(verb, on);
    if (inject === undefined) throw new Error(`${verb} cannot happen to ${on}`);
    return { inject, as: nameOfFault(verb, on) };
  }
  if (verb === "heal") return { undo: on };
  if (verb !== "pay") return { [verb]: on };
  const [from = "", to = "", satoshis] = on.split(":");
  return { pay: { from, to, satoshis: Number(satoshis) } };
}

/** The part of a link after `#`: `nodes=5&ttl=90s&seed=2&do=66s.kill.lnd-1&at=125s`. Defaults are left out. */
export function writeLink({ scenario, seed, steps }: RunSpec, atMs?: number): string {
  const defaults = playgroundScenario();
  const deeds = steps.map(({ atMs: doneMs, step }) => `${seconds(doneMs)}.${deedOf(step)}`);
  const fields = [
    scenario.nodes !== defaults.nodes && `nodes=${scenario.nodes}`,
    scenario.etcdMembers !== undefined && `members=${scenario.etcdMembers}`,
    scenario.ttl !== defaults.ttl && `ttl=${scenario.ttl}`,
    scenario.peers.length > 0 && `peers=${scenario.peers.length}`,
    `seed=${seed}`,
    deeds.length > 0 && `do=${deeds.join(",")}`,
    atMs !== undefined && `at=${seconds(atMs)}`,
  ];
  return fields.filter((field) => field !== false).join("&");
}

/** Without a dot, which separates the parts of a deed. */
function seconds(ms: number): string {
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${Math.round(ms)}ms`;
}

function deedOf(step: TimedStep["step"]): string {
  const [first = ""] = step.as?.split(".") ?? [];
  if (step.inject !== undefined) return isFaultWord(first) ? `${step.as}` : `cut.${step.as}`;
  if (step.undo !== undefined) return `heal.${step.undo}`;
  if (step.pay !== undefined) return `pay.${step.pay.from}:${step.pay.to}:${step.pay.satoshis}`;
  const verb = nodeWords.find((word) => step[word] !== undefined);
  return `${verb}.${verb === undefined ? "" : step[verb]}`;
}

/** Reads such a link. Words that are not understood are named, and the rest counts. */
export function readLink(hash: string): LinkedRun {
  const problems: string[] = [];
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const known = new Set(["nodes", "members", "peers", "ttl", "seed", "do", "at", "view"]);
  for (const name of fields.keys()) {
    if (!known.has(name)) problems.push(`${name} is not a part of a link`);
  }
  const whole = (name: string, initial: number, most: number) => {
    const text = fields.get(name);
    if (text === null) return initial;
    if (
      /^\d+$/.test(text) &&
      Number(text) <= most &&
      (name === "seed" || name === "peers" || text !== "0")
    ) {
      return Number(text);
    }
    problems.push(`${name}=${text} is not a number up to ${most}`);
    return initial;
  };
  const span = (name: string, text: string) => {
    const ms = parseSpan(text);
    if (ms === undefined) problems.push(`${name}=${text} is not a duration such as 66s`);
    return ms;
  };
  const nodes = whole("nodes", 3, 12);
  const members = whole("members", 1, 7);
  const ttlMs = span("ttl", fields.get("ttl") ?? "60s") ?? 60_000;
  const ttl = `${Math.min(600, Math.max(2, Math.round(ttlMs / 1000)))}s`;
  const at = fields.get("at");
  const steps = (fields.get("do") ?? "").split(",").flatMap((text) => {
    if (text === "") return [];
    const [when = "", verb = "", ...on] = text.split(".");
    const atMs = parseSpan(when);
    const place = on.join(".");
    const isKnown = isFaultWord(verb)
      ? faultOf(verb, place) !== undefined
      : [...nodeWords, "heal"].includes(verb) ||
        /^pay\.[\w-]+:[\w-]+:[1-9]\d{0,7}$/.test(`${verb}.${place}`);
    if (atMs === undefined || !isKnown || place === "") {
      problems.push(`do=${text} is not understood`);
      return [];
    }
    return [{ atMs, step: stepOf({ verb, on: place } as Deed) }];
  });
  const spec = {
    scenario: playgroundScenario(nodes, ttl, members, whole("peers", 0, chain.length)),
    seed: whole("seed", 1, 1e9),
    steps,
  };
  return { spec, atMs: at === null ? undefined : span("at", at), problems };
}

import type { ShellCommand } from "@leaderlab/check-model";
import type { ScriptEvaluation } from "../script-evaluation.ts";
import { findTargetHost, isLocalHost } from "../target-host.ts";
import type { Wait } from "./find-waits.ts";
import { listCalls, usesLnd } from "./lnd-uses.ts";
import { commandName, type ScriptOutline } from "./script-outline.ts";

/** An address at which a wait looked for lnd. */
export interface Target {
  readonly host: string;
  readonly rpcPort: string | undefined;
}

/** Lists the addresses that a wait queried. The list is empty if they are unknown. */
export function listTargets(
  { path }: Wait,
  { runs }: ScriptEvaluation,
  outline: ScriptOutline,
): readonly Target[] {
  // Only the first iteration of an enclosing `for` loop was run, so the other hosts are unknown.
  if (path.some((item) => outline.ancestors(item).some(({ kind }) => kind === "for"))) return [];
  const targets = (runs[0]?.programs ?? []).flatMap((program) => {
    const host = findTargetHost(program);
    // Matches 10009 and the usual ports of further nodes, such as 10010 and 11009.
    const rpcPort = /\b1\d0[01]\d\b/.exec(program.args.join(" "))?.[0];
    if (host === undefined) return [];
    // The flags of `docker exec`, such as `-it`, say nothing about the node.
    return { host: host.replace(/^((?:docker|podman).* exec) .* (?=\S+$)/, "$1 "), rpcPort };
  });
  // Inside `docker exec`, localhost is the container.
  const containers = targets.filter(({ host }) => host.includes(" exec "));
  return containers.length > 0 ? containers : targets;
}

export interface TargetedWait {
  readonly wait: Wait;
  readonly targets: readonly Target[];
}

/**
 * Returns whether the script waits again for each of a wait's nodes before it uses lnd, as when it
 * waits for the port and then for the state. `later` is in the order of the script.
 */
export function isFollowedUp(
  { wait, targets }: TargetedWait,
  later: readonly TargetedWait[],
  outline: ScriptOutline,
): boolean {
  const findNext = (target: Target) =>
    later.find(
      (next) =>
        next.targets.length === 0 || next.targets.some((other) => mayBeSameNode(target, other)),
    );
  const nextWaits = targets.length === 0 ? [later[0]] : targets.map(findNext);
  return nextWaits.every(
    (next) => next !== undefined && reachesWithoutUsingLnd(wait, next.wait, outline),
  );
}

const splitWords = (text: string) => text.split(/[\W_]+/);

/** Returns false only if two addresses clearly belong to different nodes. */
function mayBeSameNode(one: Target, other: Target): boolean {
  const hosts = [one.host, other.host];
  if (one.host === other.host || hosts.every(isLocalHost))
    return !one.rpcPort || !other.rpcPort || one.rpcPort === other.rpcPort;
  // A loopback port can be forwarded to any node.
  if (hosts.some(isLocalHost)) return true;
  // Any name may resolve to an IP address.
  if (/^[\d.]+$/.test(one.host) !== /^[\d.]+$/.test(other.host)) return true;
  // `alice` may also be reached as `alice.default.svc` or through `docker exec lnd-alice`.
  const isPartOf = (part: Target, whole: Target) => {
    // A container's name has no domain.
    const name = whole.host.includes(" exec ")
      ? part.host.replace(/^([\w-]+)\..*/, "$1")
      : part.host;
    return splitWords(name).every((word) => splitWords(whole.host).includes(word));
  };
  return isPartOf(one, other) || isPartOf(other, one);
}

function reachesWithoutUsingLnd(wait: Wait, next: Wait, outline: ScriptOutline): boolean {
  for (const from of wait.path) {
    const scope = outline.enclosingFunction(from);
    const to = next.path.find((item) => outline.enclosingFunction(item) === scope);
    if (to === undefined || to === from) continue;
    const between = listCommandsAfter(from, outline).filter(({ range }) => range[1] <= to.range[0]);
    return !usesLnd(listCalls(between, outline));
  }
  return false;
}

/**
 * Returns whether a wait runs in the background, and the script uses lnd before that job has ended.
 * With `hasOtherWaits`, a use only counts if it names the wait's node, since it may be for another.
 */
export function isDetached(
  { wait: { path }, targets }: TargetedWait,
  hasOtherWaits: boolean,
  outline: ScriptOutline,
): boolean {
  const jobs = path.map((item) =>
    outline.ancestors(item).find(({ kind }) => kind === "background"),
  );
  const index = jobs.findIndex((job) => job !== undefined);
  const job = jobs[index];
  // If the job itself uses lnd, the wait protects the job rather than the script.
  if (job === undefined || usesLnd(listCalls([job], outline))) return false;
  const later = [job, ...path.slice(index + 1)].flatMap((item) => listCommandsAfter(item, outline));
  const end = later.findIndex((command) => mayJoinJob(command, outline));
  const names = targets
    .filter(({ host }) => hasOtherWaits && !isLocalHost(host))
    .map(({ host }) => host.replace(/^.* /, ""));
  return (end < 0 ? later : later.slice(0, end)).some((command) => {
    const calls = listCalls([command], outline);
    return usesLnd(calls) && (names.length === 0 || names.some((name) => calls.includes(name)));
  });
}

/** Returns whether a command may block until a job ends: `wait`, or a loop that polls a process or a file. */
function mayJoinJob(command: ShellCommand, outline: ScriptOutline): boolean {
  const isInLoop = (item: ShellCommand) =>
    outline.ancestors(item).some(({ kind }) => kind === "loop" || kind === "for");
  const pollsJob = /^(?:kill -0|jobs|ps)\b|^(?:test|\[\[?) (?:! )?-[defs] /;
  return outline
    .simpleCommandsWithCallees([command])
    .some(
      (item) =>
        commandName(item) === "wait" || (isInLoop(item) && pollsJob.test(outline.source(item))),
    );
}

function listCommandsAfter(from: ShellCommand, outline: ScriptOutline): readonly ShellCommand[] {
  const scope = outline.enclosingFunction(from);
  return outline.simpleCommands.filter(
    (item) => item.range[0] >= from.range[1] && outline.enclosingFunction(item) === scope,
  );
}

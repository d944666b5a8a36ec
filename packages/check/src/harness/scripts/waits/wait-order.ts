import type { ShellCommand } from "../../../model/scripts/syntax.ts";
import type { ScriptEvaluation } from "../script-evaluation.ts";
import { findTargetHost, isLocalHost } from "../target-host.ts";
import type { Wait } from "./find-waits.ts";
import { commandName, type ScriptOutline } from "./script-outline.ts";

/** Matches a call that needs a running lnd, as opposed to a query for whether it is ready. */
export const usesLnd =
  /lncli(?![^\n]* (?:state|getinfo|unlock|create))|\/v[12]\/(?!state|getinfo|\w+wallet)/;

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
  // Only the first iteration of an enclosing `for` loop has run.
  if (path.some((item) => outline.ancestors(item).some(({ kind }) => kind === "for"))) return [];
  const targets = (runs[0]?.programs ?? []).flatMap((program) => {
    const host = findTargetHost(program);
    const rpcPort = /\b1\d0[01]\d\b/.exec(program.args.join(" "))?.[0];
    return host === undefined ? [] : { host, rpcPort };
  });
  // Inside `docker exec`, localhost is the container.
  const containers = targets.filter(({ host }) => host.includes(" exec "));
  return containers.length > 0 ? containers : targets;
}

/** Returns false if two waits were seen to query different nodes. */
export function mayShareNode(left: readonly Target[], right: readonly Target[]): boolean {
  if (left.length === 0 || right.length === 0) return true;
  return left.every((one) => right.some((other) => mayBeSameNode(one, other)));
}

function mayBeSameNode(one: Target, other: Target): boolean {
  const isLocal = [one, other].map(({ host }) => isLocalHost(host));
  if (one.host === other.host || !isLocal.includes(false))
    return !one.rpcPort || !other.rpcPort || one.rpcPort === other.rpcPort;
  // A local port can be forwarded to any node.
  if (isLocal.includes(true)) return true;
  // `alice` may also be reached as `alice.default.svc` or through `docker exec lnd-alice`.
  const isPartOf = (part: Target, whole: Target) =>
    part.host.split(/[\W_]+/).every((word) => whole.host.split(/[\W_]+/).includes(word));
  return isPartOf(one, other) || isPartOf(other, one);
}

/** Returns whether a script gets from one wait to the next without using lnd in between. */
export function leadsTo(wait: Wait, next: Wait, outline: ScriptOutline): boolean {
  for (const from of wait.path) {
    const scope = outline.enclosingFunction(from);
    const to = next.path.find((item) => outline.enclosingFunction(item) === scope);
    if (to === undefined || to === from) continue;
    const between = listCommandsAfter(from, outline).filter(({ range }) => range[1] <= to.range[0]);
    return !usesLnd.test(outline.sourceWithCallees(between));
  }
  return false;
}

/** Returns whether a wait runs in the background, and the script uses lnd before it calls `wait`. */
export function isDetached({ path }: Wait, outline: ScriptOutline): boolean {
  const jobs = path.map((item) =>
    outline.ancestors(item).find(({ kind }) => kind === "background"),
  );
  const index = jobs.findIndex((job) => job !== undefined);
  const job = jobs[index];
  // A job that uses lnd itself waits for its own sake.
  if (job === undefined || usesLnd.test(outline.sourceWithCallees([job]))) return false;
  const later = [job, ...path.slice(index + 1)].flatMap((item) => listCommandsAfter(item, outline));
  const isJoin = (command: ShellCommand) =>
    commandName(command) === "wait" ||
    outline.simpleCommands.some(
      (item) =>
        commandName(item) === "wait" &&
        outline.enclosingFunction(item)?.name === commandName(command),
    );
  const end = later.findIndex(isJoin);
  return usesLnd.test(outline.sourceWithCallees(end < 0 ? later : later.slice(0, end)));
}

/** Lists the simple commands that follow a command in its function, or at the top level. */
function listCommandsAfter(from: ShellCommand, outline: ScriptOutline): readonly ShellCommand[] {
  const scope = outline.enclosingFunction(from);
  return outline.simpleCommands.filter(
    (item) => item.range[0] >= from.range[1] && outline.enclosingFunction(item) === scope,
  );
}

import type { ScriptText } from "@leaderlab/check-model";
import {
  findTargetHost,
  isLocalHost,
  lndClients,
  type ProgramRun,
  type ScriptEvaluation,
} from "@leaderlab/check-shell";
import { unlocksWallet } from "./wallet-commands.ts";

const toLine = ({ name, args }: ProgramRun) => [name, ...args].join(" ");
const isUnlock = (program: ProgramRun) =>
  lndClients.has(program.name) && unlocksWallet(toLine(program));
/** Matches the words with which a script ends or restarts lnd, and so locks its wallet again. */
const restartsLnd = /\b(?:stop|restart|p?kill|killall|delete)\b/;

/**
 * Finds the wait that keeps a script from reaching its own unlock. The script unlocks a node that
 * already serves, but on a locked one it never gets that far.
 */
export async function findBlockedUnlock(text: ScriptText, script: ScriptEvaluation) {
  if (!unlocksWallet(text.text)) return undefined;
  await script.runInStates(["LOCKED", "SERVER_ACTIVE"]);
  const [locked, serving] = [script.getRun("LOCKED"), script.getRun("SERVER_ACTIVE")];
  if (locked?.outcome !== "waiting" || locked.usesUnknownOutput || locked.programs.some(isUnlock))
    return undefined;
  const programs = serving?.programs ?? [];
  const untilUnlock = programs.slice(0, programs.findIndex(isUnlock) + 1);
  const isRestarted = untilUnlock.some((program) => restartsLnd.test(toLine(program)));
  if (untilUnlock.length === 0 || isRestarted || countNodes(programs) !== 1) return undefined;
  const query = locked.programs.findLast(({ name }) => lndClients.has(name));
  return query && { position: text.position(query.command?.range ?? [0, 0]) };
}

/** Counts the nodes that some calls address. One client with two ports addresses two nodes. */
function countNodes(programs: readonly ProgramRun[]): number {
  const hosts = [...new Set(programs.flatMap((program) => findTargetHost(program) ?? []))];
  // Inside `docker exec`, localhost is the container.
  const isInContainer = hosts.some((host) => host.includes(" exec "));
  const nodes = new Set(
    hosts
      .filter((host) => !(isInContainer && isLocalHost(host)))
      .map((host) => host.replace(/ -[itT]+\b/g, "")),
  );
  const portCounts = [...lndClients.keys()].map((client) => {
    const calls = programs.filter(({ name }) => name === client);
    return new Set(calls.map((call) => /:\d{4,5}\b/.exec(toLine(call))?.[0])).size;
  });
  return Math.max(nodes.size, ...portCounts);
}

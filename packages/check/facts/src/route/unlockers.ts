import { anyOf, type DeployedProgram } from "@leaderlab/check-model";
import { getReplicaName, type Member } from "./members.ts";
import { findImpossibleState } from "./unlock-guard.ts";

/** Matches a call that unlocks the wallet. */
const unlockCall = anyOf([
  // `lncli … unlock`, possibly over several lines
  /\blncli\b(?:\\\n|[^\n;|&])*\sunlock\b/,
  // `$LNCLI … unlock`
  /\$\{?\w*(?:cli|CLI)\w*\}?[^\n;|&]*\sunlock\b/,
  // The REST and gRPC calls, and lncli under another name
  /\/v1\/unlockwallet\b|\bUnlockWallet\b|\bunlock --stdin\b/,
]);

/** Matches `while true`, `while sleep 5` and `for ((;;))`. */
const endlessLoop = /\bwhile\s+(?:true|:|sleep\b|\[ 1 \])|\bfor *\(\( *; *; *\)\)/;

/** Matches `sleep infinity`, `sleep 99999`, `sleep 1d` and `tail -f`. */
const endlessSleep = /\bsleep +(?:inf\w*|\d{5,}|\d+[hd])\b|\btail +-f\b/;

/** Matches `< /path`, `cat /path` and `base64 -w0 /path`, and captures the path. */
const fileRead = /(?:(?<!<)<|\bcat|\bbase64(?: -\w+)*) *["']?(\/[\w./-]+)/g;

// These limits bound the work for a huge script.
const maxCalls = 20;
const maxExpansion = 100;

/** Returns whether a program sends the wallet password to a node. */
export const callsUnlock = ({ text }: DeployedProgram) => unlockCall.test(text);

/** Returns whether a program is named like an unlocker, although what it runs is not in the checked files. */
export function looksLikeUnlocker(program: DeployedProgram): boolean {
  const { subject, image, text, env, isPartial } = program;
  const isUnread = isPartial || text.trim() === "" || !/\b(?:ba)?sh\b|\blnd\b|^--/.test(text);
  return isUnread && /unlock/i.test([subject, image, text, ...env.keys()].join(" "));
}

/**
 * Explains why an unlocker is no longer running when a standby wins the election, which can be at any
 * time. Returns undefined if it is still running then.
 */
export function explainEarlyEnd(
  { text, runs }: DeployedProgram,
  isInNode: boolean,
): string | undefined {
  if (runs === "init") return "runs before lnd starts";
  const index = text.search(unlockCall);
  const [before, after] = [text.slice(0, index), text.slice(index)];
  const hasEndlessLoop = endlessLoop.test(text);
  const restOfBlock = after.split(/\b(?:done|fi|esac)\b/)[0] ?? "";
  // Look for `break` or a successful `exit` between the call and the end of its block.
  const leavesLoop = /^[^\n]*(?:\n[^\n]*)?\b(?:break|exit 0|exit *(?:;|$))/m.test(restOfBlock);
  if (hasEndlessLoop && !leavesLoop) return undefined;
  // A hook or an entrypoint runs again whenever lnd does, so it only has to wait for one election.
  if (isInNode)
    return /\b(?:while|until)\b/.test(before) || /\bwait-ready\b/.test(before)
      ? undefined
      : "runs once at startup, when a standby is still waiting for the election";
  const sleepsForever = endlessSleep.test(after);
  return runs === "restarted" && !sleepsForever
    ? undefined
    : "unlocks only once, and not after later failovers";
}

/** Explains why an unlocker never sends the password, if each of its calls waits for a state that lnd lacks. */
export function explainWrongState({ text }: DeployedProgram): string | undefined {
  const calls = [...text.matchAll(new RegExp(unlockCall, "g"))].slice(0, maxCalls);
  const names = calls.map(({ index }) => findImpossibleState(text, index));
  return names.length === 0 || names.includes(undefined)
    ? undefined
    : `waits for ${names[0]}, but lnd has no such state`;
}

/** Lists the replicas that an unlocker leaves out although it names others. Returns undefined if it names none. */
export function listMissedReplicas(
  { text, env }: DeployedProgram,
  members: readonly Member[],
): readonly string[] | undefined {
  const script = expandLoops([text, ...env.values()].join("\n"));
  const replicas = [...new Map(members.map((member) => [member.node, member])).values()].flatMap(
    ({ node, program }) =>
      Array.from({ length: Math.min(node.nodes ?? 1, maxExpansion) }, (_value, ordinal) => {
        const name = getReplicaName(node, ordinal);
        const serviceNames = (node.nodes ?? 1) === 1 ? (program?.names ?? []) : [];
        return { name, aliases: [name, ...serviceNames] };
      }),
  );
  const words = new Set(script.match(/[\w-]+/g));
  // Matches a test for one replica, such as `[ "${HOSTNAME##*-}" = 0 ]`.
  const ordinal = /(?:HOSTNAME|POD_NAME)##\*-\}"? *(?:==?|-eq) *"?(\d+)/.exec(script)?.[1];
  const isNamed = ({ name, aliases }: (typeof replicas)[number]) =>
    name.endsWith(`-${ordinal}`) ||
    aliases.some(
      (alias) => words.has(alias) && !replicas.every((other) => other.aliases.includes(alias)),
    );
  const stem = replicas[0]?.name.replace(/\d+$/, "");
  // A name such as `lnd-$i` may stand for any replica.
  const isComputed = script.includes(`${stem}$`);
  if (isComputed) return [];
  const missed = replicas.filter((replica) => !isNamed(replica)).map(({ name }) => name);
  return missed.length < replicas.length ? missed : undefined;
}

/** Expands loop variables: after `for i in 0 1`, the word `lnd-$i` becomes `lnd-0 lnd-1`. */
function expandLoops(text: string): string {
  let result = text;
  for (const [, name, list = ""] of text.matchAll(/\bfor (\w+) in ([^;\n]+)/g)) {
    // Matches the ranges `$(seq 0 2)` and `{0..2}`.
    const [, from, to] =
      /^(?:\$\(seq (\d+) |\{(\d+)\.\.)(\d+)[)}]\s*$/.exec(list)?.filter(Boolean) ?? [];
    const length = Math.min(maxExpansion, Number(to) - Number(from) + 1);
    const values =
      to === undefined
        ? list.trim().split(/\s+/).slice(0, maxExpansion)
        : Array.from({ length }, (_value, step) => Number(from) + step);
    if (to === undefined && /[$`{*]/.test(list)) continue;
    const usage = new RegExp(`([\\w-]{0,63})\\$(?:\\{${name}\\}|${name}\\b)`, "g");
    result = result.replace(usage, (_whole, stem) => values.map((value) => stem + value).join(" "));
    if (result.length > maxExpansion * text.length) return text;
  }
  return result;
}

/** Lists the files from which an unlocker reads a password. */
export function listPasswordFiles({ text }: DeployedProgram): readonly string[] {
  const reads = text.matchAll(fileRead);
  return [...reads].flatMap(([, path = ""]) => (/pass|pw|secret/i.test(path) ? [path] : []));
}

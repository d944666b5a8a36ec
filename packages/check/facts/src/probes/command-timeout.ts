import {
  baseName,
  type DeclaredNode,
  type Edit,
  hasBusyBoxWget,
  isEnabled,
  isOfficialImage,
} from "@leaderlab/check-model";
import { isLocalHost, lndClients, parseDurationMs } from "@leaderlab/check-shell";
import { recommendedProbe } from "@leaderlab/lnd-timing";
import { apis, listSockets } from "../common/sockets.ts";
import type { CalledCommand } from "./called-command.ts";
import type { ProbeResults } from "./probe-results.ts";

/** Matches mount paths that can replace `timeout`, such as `/bin` or `/usr/local/bin/timeout`. */
const binFolderOrTimeout = /^(?:\/usr(?:\/local)?)?\/s?bin(?:\/timeout)?\/?$/;

/** Matches what has to stay in front of `timeout`: assignments and `exec`. */
const commandPrefix = /^(?:\w+=(?:"[^"]*"|'[^']*'|[^\s"'])* +|exec +)*/;

/** Returns a time limit in seconds that expires before `limitMs`, or at it if that is 1 s or less. */
function chooseLimit(limitMs = Number.POSITIVE_INFINITY): number {
  const limit = limitMs / 1000;
  return limit <= 1 ? limit : Math.min(recommendedProbe.limitSeconds, Math.ceil(limit) - 1);
}

/** Matches a wrapper such as `timeout 4 ` or `/usr/bin/timeout -s KILL 4 `. */
export const matchTimeout = (command: string) =>
  /(?<=^|\s)(?:[\w./]*\/|busybox )?timeout +(?:-[sk] +\S+ +|-\S+ +)*\S+ +/.exec(command);

/** Returns whether BusyBox's `timeout` leaves zombies in a node's container, because PID 1 never reaps. */
export function leaksTimers({ launch, effective }: DeclaredNode): boolean {
  if (effective?.hasReaper !== false || !launch || !isOfficialImage(launch.image)) return false;
  const { argv, volumes } = launch.processes(0).main;
  const files = Object.values(effective.replicas[0]?.files ?? {});
  const mayHaveOtherTimeout =
    [launch.dockerfile, ...argv, ...files].some((text) => text?.includes("coreutils")) ||
    volumes.some(({ path }) => binFolderOrTimeout.test(path));
  return !mayHaveOtherTimeout;
}

/** Returns whether a probe belongs to a node's own container, and not to a sidecar or a client. */
export const runsInNodeContainer = (node: DeclaredNode | undefined, { parsed }: ProbeResults) =>
  node?.launch?.init !== undefined && parsed.parent === node.subject;

/** What a probe's container needs so that `timeout` leaves no zombies in it. */
interface MissingReaper {
  /** A sentence to append to the advice. */
  readonly advice: string;
  /** The edits that add a reaper. Undefined if `fix` cannot, or must not, add one. */
  readonly edits?: readonly Edit[] | undefined;
}

/** Returns undefined if orphans are known to be reaped. Without `probe`, this is about lnd's container. */
function findMissingReaper(node?: DeclaredNode, probe?: ProbeResults): MissingReaper | undefined {
  const init =
    probe === undefined || runsInNodeContainer(node, probe) ? node?.launch?.init : undefined;
  if (probe?.role === "waiter" || node?.isUnit === true) return undefined;
  if (init === undefined) {
    const advice = " In a container, `timeout` needs a PID 1 that reaps orphans (PROBE025).";
    // A script on its own is not known to run in a container.
    const isInContainer = probe?.parsed.isContainer === true || probe?.parsed.image !== undefined;
    return { advice, edits: isInContainer ? undefined : [] };
  }
  if (node?.effective?.hasReaper === true) return undefined;
  return { advice: ` Also set ${init.setting}, or \`timeout\` leaves zombies.`, edits: init.edits };
}

/** Returns what else a command or advice needs, which is nothing unless it mentions `timeout N`. */
export function findPrerequisite(
  text: string,
  node: DeclaredNode | undefined,
  probe?: ProbeResults,
): MissingReaper {
  const missing = /\btimeout (?:-\S+ (?:\w+ )?)*\d/.test(text) && findMissingReaper(node, probe);
  return missing || { advice: "", edits: [] };
}

/**
 * Gives a query a time limit that expires before its probe's timeout. curl and wget get their own
 * flag, and any other client gets `timeout`. A waiter has no timeout, so it needs no limit.
 */
export function limitQuery(
  query: string,
  node: DeclaredNode | undefined,
  probe: ProbeResults | undefined,
): string {
  const wrapper = matchTimeout(query)?.[0] ?? "";
  const bare = query.replace(wrapper, "");
  if (probe?.role === "waiter")
    return node && runsInNodeContainer(node, probe) && leaksTimers(node) ? bare : query;
  const seconds = chooseLimit(probe?.limitMs);
  const request = withOwnLimit(
    replaceLncli(bare, node, probe) ?? replaceWget(bare, probe) ?? bare,
    seconds,
  );
  if (request !== undefined) return request;
  if (wrapper === "") return query.replace(commandPrefix, `$&timeout ${seconds} `);
  const wrapperMs = parseDurationMs(wrapper.trim().split(" ").at(-1));
  const isTooLong = wrapperMs !== undefined && wrapperMs > (probe?.limitMs ?? wrapperMs);
  return isTooLong ? query.replace(wrapper, wrapper.replace(/\S+ +$/, `${seconds} `)) : query;
}

/** Removes the line continuations from a command, for use in advice. */
export const joinLines = (command: string) => command.replace(/\s*\\\r?\n\s*/g, " ");

/** Returns a call in a script with its time limit, and the edit that writes it. */
export function limitCall(
  { text, range: [start], innerRange: [from], words }: CalledCommand,
  node: DeclaredNode | undefined,
  probe: ProbeResults,
) {
  const range = [start, words.at(-1)?.range[1] ?? from] as const;
  if (text === undefined || words.length === 0) return undefined;
  const query = limitQuery(text.text.slice(...range), node, probe);
  return { query: joinLines(query), edit: text.edit(range, query) };
}

/** Sets the time limit of curl or wget. Returns undefined for any other command. */
function withOwnLimit(query: string, seconds: number): string | undefined {
  const prefix = commandPrefix.exec(query)?.[0] ?? "";
  const [, program = "", rest = ""] = /^(\S*)(.*)$/s.exec(query.slice(prefix.length)) ?? [];
  const flags = lndClients.get(baseName(program))?.hangs?.limitFlags;
  if (flags === undefined) return undefined;
  // Each retry would get the whole limit again, and a short flag may end a group, as in `-skm 30`.
  const oldLimit = new RegExp(
    ` +(?:${flags.join("|")}|--retry(?=[ =]))[ =]?(?:[\\d.]+|"[^"]*"|'[^']*'|\\$[\\w{][^\\s)]*)`,
    "g",
  );
  const letter = flags.find((flag) => flag.length === 2)?.[1];
  const groupedLimit = new RegExp(`(?<= -[a-zA-Z]+)${letter} ?[\\d.]+(?!\\S)`, "g");
  const others = rest.replace(oldLimit, "").replace(groupedLimit, "");
  const limited = `${prefix}${program} ${flags[0]} ${seconds}`;
  // GNU wget retries by default, unless it times out in a TLS handshake.
  return baseName(program) === "wget" && !rest.includes("https:")
    ? `${limited} -t 1${others.replace(/ +(?:-t|--tries)[ =]?\d+/g, "")}`
    : `${limited}${others}`;
}

/**
 * Replaces `lncli state` with a request to the REST port where lnd's own image cannot be given a
 * reaper, as in a pod with a sidecar. lncli has no time limit of its own, and curl and wget do.
 */
function replaceLncli(query: string, node?: DeclaredNode, probe?: ProbeResults) {
  const image = (probe ? getProbeImage(probe) : node?.launch?.image) ?? "";
  const missing = findMissingReaper(node, probe);
  const isLocalState =
    /^\S*lncli\b.* state$/s.test(query) && (probe?.hosts ?? []).every(isLocalHost);
  if (!isLocalState || !isOfficialImage(image) || !missing || missing.edits) return undefined;
  const { port } = node
    ? (listSockets(node).find(({ api, scope }) => api === "REST" && scope !== "address") ?? {})
    : apis.REST;
  if (port === undefined) return undefined;
  const scheme = node && isEnabled(node, "no-rest-tls") ? "http" : "https";
  return buildRequest(image, `${scheme}://localhost:${port}/v1/state`);
}

/** A container's probe that is checked without its image is taken to run in lnd's current one. */
const getProbeImage = ({ parsed }: ProbeResults) =>
  parsed.image ?? (parsed.isContainer === true ? "lightninglabs/lnd" : undefined);

/** Replaces BusyBox's wget, whose limit does not apply to TLS. */
function replaceWget(query: string, probe?: ProbeResults) {
  const url = /^\S*wget\s.*?(https:[\w:/.-]+\/v1\/state)\b/s.exec(query)?.[1];
  const { image = "" } = probe?.parsed ?? {};
  return url !== undefined && hasBusyBoxWget(image) ? buildRequest(image, url) : undefined;
}

/** Builds a request with the HTTP client that lnd's Dockerfile installs. */
const buildRequest = (image: string, url: string) =>
  `${hasBusyBoxWget(image) ? "curl -s -f -k" : "wget -t 1 -q -O - --no-check-certificate"} ${url}`;

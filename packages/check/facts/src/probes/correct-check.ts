import {
  type CheckContract,
  type DeclaredNode,
  isEnabled,
  literalText,
} from "@leaderlab/check-model";
import { findUrl, isLocalHost, lndClients, parseLncli } from "@leaderlab/check-shell";
import { statesWithTraffic } from "@leaderlab/lnd-timing";
import { type CalledCommand, isLndQuery } from "./called-command.ts";
import { limitQuery } from "./command-timeout.ts";
import { type LncliVerb, listLncliFlags, needsUserValue } from "./lncli-flags.ts";
import type { ProbeResults } from "./probe-results.ts";

const leaderStates = statesWithTraffic("leader");
const grepForStates = (states: readonly string[]) => ` | grep -qw -e ${states.join(" -e ")}`;

/** An lncli subcommand, and the rest of the pipeline that tests its output. */
interface Condition {
  readonly verb: LncliVerb;
  readonly filter: string;
}

/** For each contract, the condition that passes only on the nodes that should get traffic. */
const contractConditions: { readonly [Contract in CheckContract]: Condition } = {
  leader: { verb: "state", filter: grepForStates(leaderStates) },
  serving: { verb: "state", filter: " | grep -q SERVER_ACTIVE" },
  // The pattern needs no quotes: the value is a bare `true`, and no other field contains this name.
  synced: { verb: "getinfo", filter: " | grep -q synced_to_chain.*true" },
};

/** Matches the fields of lncli's output that describe the graph, the chain, peers or funds. */
const extraField =
  /\b(?:synced_to_graph|block_height|best_header_timestamp|num_peers|num_\w+_channels|\w+_balance)\b|(?<=\.)(?:channels|peers)\b/;

/** Returns a field that a script reads, and that neither lnd's state nor `synced_to_chain` can replace. */
export const findExtraField = (script = "") => extraField.exec(script)?.[0];

/** Returns the condition to recommend for a wait or readiness probe, without weakening the original. */
export function chooseCondition(contract: CheckContract, probe?: ProbeResults): Condition {
  if (probe === undefined) return contractConditions[contract];
  // Waiting for a wallet that the script has yet to open would never end.
  if (probe.walletStates.length > 0) {
    const accepted = leaderStates.filter(
      (state) =>
        state === "SERVER_ACTIVE" ||
        probe.walletStates.includes(state) ||
        probe.verdict(state) === "yes",
    );
    return { verb: "state", filter: grepForStates(accepted) };
  }
  if (probe.script?.text.includes("synced_to_chain") && probe.verdict("syncing") !== "yes")
    return contractConditions.synced;
  // A script that starts lnd uses it next, so it needs a serving node under any contract.
  return contractConditions[probe.startsLnd && contract === "leader" ? "serving" : contract];
}

/**
 * Builds the correct command for a probe, as a portable pipeline without quotes. It queries lnd the
 * same way as the original and accepts the states that the contract requires. Returns undefined if
 * the probe's target is unclear.
 */
export function buildCorrectCheck(
  probe: ProbeResults,
  node: DeclaredNode | undefined,
): string | undefined {
  const { verb, filter }: Condition = probe.isGate
    ? chooseCondition(probe.settings.contract, probe)
    : { verb: "state", filter: " >/dev/null" };
  const query = buildQuery(probe, node, verb);
  if (query === undefined || needsUserValue(query)) return undefined;
  return `${limitQuery(query, node, probe)}${filter}`;
}

/** Builds a command that queries a probe's node. Returns undefined if the target is unclear. */
export function buildQuery(
  probe: ProbeResults,
  node: DeclaredNode | undefined,
  verb: LncliVerb,
): string | undefined {
  // A remote node needs its own certificate, which only the user can supply.
  const isRemote = !probe.hosts.every(isLocalHost) || probe.commands.some(hasVariableHost);
  const flags = listLncliFlags(node, verb);
  const lncli = probe.commands.find(
    (command) =>
      command.name === "lncli" && (isLndQuery(command, "state") || isLndQuery(command, "info")),
  );
  // A waiter may run in another container, where the node's paths do not apply.
  if (lncli?.text !== undefined)
    return rebuildLncli(lncli, probe, isRemote || probe.role === "waiter" ? [] : flags, verb);
  const isInContainer = probe.parsed.fields.size > 0 || probe.parsed.image !== undefined;
  const httpCommand = probe.commands.find(
    (command) => isLndQuery(command, "state") && command.name !== "lncli",
  );
  if ((!isInContainer || isRemote) && httpCommand !== undefined) {
    if (hasVariableHost(httpCommand) || verb !== "state") return undefined;
    return buildHttpQuery(httpCommand, probe, node);
  }
  return isRemote ? undefined : ["lncli", ...flags, verb].join(" ");
}

const getFlagName = (flag: string) =>
  /^--?([\w-]+)/.exec(flag)?.[1]?.replace(/^n$/, "network") ?? "";

/**
 * Rebuilds an lncli call with its wrappers and global flags, and another subcommand. If the call
 * fails on a serving node, the node's `flags` replace its own.
 */
function rebuildLncli(
  { text, range, args, words }: CalledCommand,
  { script, missedPort }: ProbeResults,
  flags: readonly string[],
  verb: LncliVerb,
): string | undefined {
  const { globals } = parseLncli(args);
  const [first, oldVerb] = [words[0], words[globals.length]];
  if (text === undefined || first === undefined || oldVerb === undefined) return undefined;
  const flagIndexes = globals.flatMap((arg, index) => (arg?.startsWith("-") ? [index] : []));
  const originalFlags = flagIndexes.map((index, at) => ({
    name: getFlagName(globals[index] ?? ""),
    source: text.text.slice(
      words[index]?.range[0],
      (words[flagIndexes[at + 1] ?? -1] ?? oldVerb).range[0],
    ),
  }));
  const calls = script?.getRun("SERVER_ACTIVE")?.programs.filter(({ name }) => name === "lncli");
  const hasFailed = calls?.some(({ exitCode }) => exitCode !== 0) === true;
  const isMissing = (name: string) =>
    /network|macaroon/.test(name) && !originalFlags.some((flag) => flag.name === name);
  const added = flags.filter((flag) => hasFailed || isMissing(getFlagName(flag)));
  const replaced = added.map(getFlagName);
  // lncli ignores --tlscertpath if it gets another --lnddir.
  if (replaced.includes("tlscertpath")) replaced.push("lnddir");
  if (missedPort !== undefined) replaced.push("rpcserver");
  const kept = originalFlags
    .filter(({ name }) => !replaced.includes(name))
    .map(({ source }) => source);
  return `${text.text.slice(range[0], first.range[0])}${kept.join("")}${[...added, verb].join(" ")}`;
}

/** Rebuilds a request for the state. If it fails on a serving node, it gets the node's scheme and port. */
function buildHttpQuery(
  { name, args }: CalledCommand,
  probe: ProbeResults,
  node: DeclaredNode | undefined,
): string | undefined {
  const href = findUrl(args)?.href;
  if (href === undefined || !/^[\w:/.-]+$/.test(href)) return undefined;
  const url = new URL(href.replace(/\/$/, ""));
  if (probe.verdict("SERVER_ACTIVE") !== "yes") {
    url.protocol = node !== undefined && isEnabled(node, "no-rest-tls") ? "http" : "https";
    if (probe.missedPort !== undefined)
      url.port = `${probe.parsed.listening?.REST?.[0] ?? url.port}`;
  }
  if (name === "wget") return `wget -q -O - --no-check-certificate ${url}`;
  const caFlagIndex = args.indexOf("--cacert");
  const file = caFlagIndex < 0 ? undefined : args[caFlagIndex + 1];
  if (caFlagIndex >= 0 && (file === undefined || !/^[\w/.-]+$/.test(file))) return undefined;
  return `curl -s ${file === undefined ? "-k" : `--cacert ${file}`} ${url}`;
}

/** Returns whether a client's address comes from a variable, whose value here is only a guess. */
function hasVariableHost({ name, words, text, innerRange }: CalledCommand): boolean {
  if (text === undefined || name === "lncli") return false;
  const source = text.text.slice(...innerRange);
  // Matches `https://$HOST/` and a whole argument such as `"$URL"`.
  const variableUrl = /:\/\/[^/\s]*\$|\s"?\$\{?\w+\}?(?:[/:"\s]|$)/;
  if (lndClients.get(name)?.isHttp) return variableUrl.test(source);
  const isPortChecker = /^(?:nc|ncat|netcat|telnet|wait-.*|dockerize|grpc.*)$/.test(name);
  return isPortChecker && words.some((word) => literalText(word) === undefined);
}

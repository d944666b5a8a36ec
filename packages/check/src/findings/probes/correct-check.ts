import { statesWithTraffic } from "@leaderlab/lnd-timing";
import { parseLncli } from "../../harness/scripts/programs/lncli.ts";
import { lndClients } from "../../harness/scripts/programs/lnd-clients.ts";
import { findUrl } from "../../harness/scripts/programs/web-request.ts";
import { isLocalHost } from "../../harness/scripts/target-host.ts";
import { literalText } from "../../model/scripts/syntax.ts";
import { type CalledCommand, queries } from "./called-command.ts";
import type { ProbeResults } from "./probe-results.ts";

const leaderStates = statesWithTraffic("leader")
  .map((state) => `-e ${state}`)
  .join(" ");

/**
 * Builds the correct command for a probe, as a portable pipeline without quotes. It queries lnd the
 * same way as the original and accepts the states that the contract requires. Returns undefined if
 * the probe's target is unclear.
 */
export function buildCorrectCheck(probe: ProbeResults): string | undefined {
  const bare = buildQuery(probe);
  if (bare === undefined) return undefined;
  // PROBE017 asks for a timeout. A query behind a wrapper or an assignment stays as the user wrote it.
  const needsTimeout =
    probe.parsed.isContainer &&
    probe.role !== "waiter" &&
    /^(?:[\w./]*\/)?(?:lncli|curl|wget) /.test(bare);
  const query = needsTimeout ? `timeout 4 ${bare}` : bare;
  if (!probe.gatesOnLeader) return `${query} >/dev/null`;
  const { contract } = probe.settings;
  if (contract === "leader") return `${query} | grep -qw ${leaderStates}`;
  if (contract === "serving") return `${query} | grep -q SERVER_ACTIVE`;
  // The pattern needs no quotes: the value is a bare `true`, and no other field contains this name.
  return /\blncli\b/.test(query)
    ? `${query.replace(/state$/, "getinfo")} | grep -q synced_to_chain.*true`
    : undefined;
}

function buildQuery(probe: ProbeResults): string | undefined {
  const lncli = probe.commands.find(
    (command) =>
      command.name === "lncli" && (queries(command, "state") || queries(command, "info")),
  );
  if (lncli?.text !== undefined) return toStateCommand(lncli);
  const isInContainer = probe.parsed.fields.size > 0 || probe.parsed.image !== undefined;
  const httpCommand = probe.commands.find(
    (command) => queries(command, "state") && command.name !== "lncli",
  );
  // Plain lncli asks localhost. Another host needs that node's certificate, which only the user can supply.
  const isRemote = !probe.hosts.every(isLocalHost) || probe.commands.some(hasVariableHost);
  if ((!isInContainer || isRemote) && httpCommand !== undefined)
    return hasVariableHost(httpCommand) ? undefined : buildHttpQuery(httpCommand);
  if (isRemote) return undefined;
  return ["lncli", ...(probe.parsed.lncliFlags ?? []), "state"].join(" ");
}

/**
 * Rebuilds an lncli call with its wrappers and global flags, replacing the subcommand with `state`.
 */
function toStateCommand({ text, range, args, words }: CalledCommand): string | undefined {
  const verb = words[parseLncli(args).globals.length];
  if (text === undefined || verb === undefined) return undefined;
  return `${text.text.slice(range[0], verb.range[0])}state`;
}

function buildHttpQuery({ name, args }: CalledCommand): string | undefined {
  const url = findUrl(args)?.href;
  if (url === undefined || !/^[\w:/.-]+$/.test(url)) return undefined;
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
  if (lndClients.get(name)?.isHttp)
    return /:\/\/[^/\s]*\$|\s"?\$\{?\w+\}?(?:[/:"\s]|$)/.test(source);
  return (
    /^(?:nc|ncat|netcat|telnet|wait-.*|dockerize|grpc.*)$/.test(name) &&
    words.some((word) => literalText(word) === undefined)
  );
}

import { statesWithTraffic } from "@leaderlab/lnd-timing";
import { parseLncli } from "../../play/scripts/programs/lncli.ts";
import { findUrl } from "../../play/scripts/programs/web-request.ts";
import { asksFor, type CalledCommand } from "./called-command.ts";
import type { PlayedProbe } from "./played-probe.ts";

const leaderStates = statesWithTraffic("leader")
  .map((state) => `-e ${state}`)
  .join(" ");

/**
 * The correct check for a probe, as one pipeline that works in any shell and has no quotes. It queries lnd in the same
 * way as the probe did, and accepts what the contract wants. Undefined when it is unclear which node the probe queries.
 */
export function rightCheck(probe: PlayedProbe): string | undefined {
  const asking = askingOf(probe);
  if (asking === undefined) return undefined;
  if (!probe.isRelied) return `${asking} >/dev/null`;
  const { contract } = probe.settings;
  if (contract === "leader") return `${asking} | grep -qw ${leaderStates}`;
  if (contract === "serving") return `${asking} | grep -q SERVER_ACTIVE`;
  // GetInfo has no quotes around true, and its name is in no other field.
  return /\blncli\b/.test(asking)
    ? `${asking.replace(/state$/, "getinfo")} | grep -q synced_to_chain.*true`
    : undefined;
}

function askingOf(probe: PlayedProbe): string | undefined {
  const lncli = probe.commands.find(
    (command) =>
      command.name === "lncli" && (asksFor(command, "state") || asksFor(command, "info")),
  );
  if (lncli?.text !== undefined) return asWritten(lncli);
  const isInContainer = probe.read.fields.size > 0 || probe.read.image !== undefined;
  const web = probe.commands.find(
    (command) => asksFor(command, "state") && command.name !== "lncli",
  );
  if (!isInContainer && web !== undefined) return webRequest(web);
  return ["lncli", ...(probe.read.lncliFlags ?? []), "state"].join(" ");
}

/** lncli with its wrapper and its global flags, up to the verb. */
function asWritten({ text, range, args, words }: CalledCommand): string | undefined {
  const verb = words[parseLncli(args).globals.length];
  if (text === undefined || verb === undefined) return undefined;
  return `${text.text.slice(range[0], verb.range[0])}state`;
}

function webRequest({ name, args }: CalledCommand): string | undefined {
  const url = findUrl(args)?.href;
  if (url === undefined || !/^[\w:/.-]+$/.test(url)) return undefined;
  if (name === "wget") return `wget -q -O - --no-check-certificate ${url}`;
  const certificate = args.indexOf("--cacert");
  const file = certificate < 0 ? undefined : args[certificate + 1];
  if (certificate >= 0 && (file === undefined || !/^[\w/.-]+$/.test(file))) return undefined;
  return `curl -s ${file === undefined ? "-k" : `--cacert ${file}`} ${url}`;
}

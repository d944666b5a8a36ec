import {
  type Deployment,
  type FileKind,
  hasLine,
  isAboutLnd,
  type LintSettings,
  type Notice,
  type ParsedContainer,
  type ParsedProbe,
  type ProbeTimings,
  type ScriptText,
  SourcePositions,
  type SourceText,
  scriptFromFile,
} from "@leaderlab/check-model";
import { virtualServers } from "@leaderlab/check-proxies";
import {
  createSiblingLookup,
  type FindScript,
  readCommand,
  withScriptFile,
} from "@leaderlab/check-shell";

/** The file kind for keepalived configurations, which decide which host has a floating IP address. */
export const keepalivedKind: FileKind = {
  name: "keepalived",
  recognises: ({ text }) => hasLine(text, /^\s*(vrrp_(script|instance)|virtual_server)\s+[^{]*\{/),
  read: readKeepalived,
};

/** Matches a `vrrp_script` block and its name. These blocks are never nested. */
const scriptBlockPattern = /^[ \t]*vrrp_script[ \t]+(\S+)[ \t]*\{((?:"[^"]*"|'[^']*'|[^}"'])*)\}/gm;

/**
 * Reads the `vrrp_script` checks. A host whose check passes takes the floating IP address. An
 * external script is only found if it is in the same folder as the configuration.
 */
function readKeepalived(
  source: SourceText,
  { readFile = () => undefined }: Pick<LintSettings, "readFile"> = {},
): Deployment {
  const text = scriptFromFile(source, new SourcePositions(source));
  const containers: ParsedContainer[] = [];
  const notices: Notice[] = [];
  const unjudged: Notice[] = [];
  const find = createSiblingLookup(source, readFile);
  for (const found of source.text.matchAll(scriptBlockPattern)) {
    const [whole, name = "", body = ""] = found;
    const from = found.index + whole.length - 1 - body.length;
    const probe = readCheck(text, name, { body, from, find });
    if (probe?.probe.action.kind !== "exec") continue;
    const { command } = probe.probe.action;
    const container = { name: probe.probe.name, probes: [probe] };
    if (isAboutLnd(probe.script?.text.text ?? command.join(" "))) containers.push(container);
    else {
      const position = text.position([from, from + body.length]);
      const message = `${container.name} runs ${command[0]}: check that file with --role readiness`;
      (command.length === 1 ? unjudged : notices).push({ message, position });
    }
  }
  return { containers, pools: virtualServers(source), notices, unjudged };
}

function readCheck(
  text: ScriptText,
  name: string,
  { body, from, find }: { readonly body: string; readonly from: number; readonly find: FindScript },
): ParsedProbe | undefined {
  const scriptLine = /^([ \t]*script[ \t]+)("[^"]*"|.*)$/m.exec(body);
  if (scriptLine === null) return undefined;
  const quoteLength = scriptLine[2]?.startsWith('"') === true ? 1 : 0;
  const start = from + scriptLine.index + (scriptLine[1]?.length ?? 0) + quoteLength;
  const end = start + (scriptLine[2]?.trimEnd().length ?? 0) - 2 * quoteLength;
  const parsedCommand = readCommand(text, [start, end]);
  if (parsedCommand === undefined) return undefined;
  const command = withScriptFile(parsedCommand, find);
  const subject = `vrrp_script ${name}`;
  const probe = {
    name: subject,
    role: "readiness" as const,
    action: { kind: "exec" as const, command: command.argv },
    timings: readTimings(body),
    position: text.position([start, end]),
  };
  return {
    probe,
    fields: new Map(),
    ...(command.script !== undefined && { script: command.script }),
  };
}

/**
 * Reads the timings. By default the script runs every second, one result changes the state, and the
 * timeout equals the interval.
 */
function readTimings(body: string): ProbeTimings {
  const readNumber = (name: string, fallback: number) =>
    Number(new RegExp(`^[ \\t]*${name}[ \\t]+([\\d.]+)`, "m").exec(body)?.[1] ?? fallback);
  const interval = readNumber("interval", 1);
  return {
    initialDelayMs: 0,
    periodMs: interval * 1000,
    timeoutMs: readNumber("timeout", interval) * 1000,
    successThreshold: readNumber("rise", 1),
    failureThreshold: readNumber("fall", 1),
  };
}

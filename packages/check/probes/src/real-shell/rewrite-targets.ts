import type { HeldNode, HeldPorts } from "@leaderlab/check-held-nodes";
import { baseName } from "@leaderlab/check-model";

/** The node that a command's requests are redirected to. */
export interface TargetRewrite {
  readonly node: Pick<HeldNode, "lndDir">;
  readonly ports: HeldPorts;
  /** The ports that the command was written for. */
  readonly known: HeldPorts;
}

const loopback = "127.0.0.1";
/** Matches a host in a command: a name, an address, a variable or a command substitution. */
const hostPattern = String.raw`(?:[A-Za-z0-9_][A-Za-z0-9_.-]*|\$\{?\w+\}?|\$\([^()]*\)|\[[0-9A-Fa-f:]+\])`;
/** Directories in which images and charts keep lnd's files. */
const folderPattern = [
  String.raw`(?:/root|/home/[\w.-]+|/data|/var/lib|/opt|/mnt|\$\{?HOME\}?|~)/\.?lnd`,
  String.raw`/\.lnd`,
  "/lnd",
].join("|");
/** Matches the path of lnd's certificate or a macaroon, in any directory. */
const lndFilePattern = String.raw`~?(?:/[\w.-]+)+/(tls\.cert|\w+\.macaroon)`;

/**
 * Rewrites a command to use the held node: known ports and their hosts, lnd's directory and its
 * files. Only whole words are replaced, so `18080` is kept. Variables are not evaluated, so an
 * address whose host and port are both variables is missed.
 */
export function rewriteTargets(text: string, { node, ports, known }: TargetRewrite): string {
  const { lndDir } = node;
  const mapPort = (port: string) => String(Number(port) === known.rest ? ports.rest : ports.rpc);
  const knownPort = `(${known.rest}|${known.rpc})`;
  const lncliPath = /(?<![\w./-])(?:\/[\w.-]+)+\/lncli(?![\w./-])/g;
  const filePath = new RegExp(`(?<![\\w./}~-])${lndFilePattern}(?![\\w.-])`, "g");
  const folderPath = new RegExp(`(?<![\\w./-])(?:${folderPattern})(?![\\w.-])`, "g");
  const devTcpPath = new RegExp(`/dev/tcp/[^/\\s]+/${knownPort}(?!\\w)`, "g");
  const hostAndPort = new RegExp(`(?<![\\w.$-])${hostPattern}:${knownPort}(?!\\w|\\.\\d)`, "g");
  const netcatCall = new RegExp(
    `(?<![\\w./-])((?:nc|ncat|netcat|telnet)(?:\\s+-\\S+(?:\\s+\\d+)?)*\\s+)["']?${hostPattern}["']?\\s+${knownPort}(?!\\w)`,
    "g",
  );
  const barePort = new RegExp(`(?<![\\w.$])${knownPort}(?!\\w|\\.\\d)`, "g");
  const mapFile = (file: string) =>
    file.endsWith(".macaroon") ? `data/chain/bitcoin/regtest/${baseName(file)}` : file;
  return text
    .replace(lncliPath, "lncli")
    .replace(filePath, (_match, file: string) => `${lndDir}/${mapFile(file)}`)
    .replace(folderPath, lndDir)
    .replace(devTcpPath, (_match, port: string) => `/dev/tcp/${loopback}/${mapPort(port)}`)
    .replace(hostAndPort, (_match, port: string) => `${loopback}:${mapPort(port)}`)
    .replace(netcatCall, (_match, nc: string, port: string) => `${nc}${loopback} ${mapPort(port)}`)
    .replace(barePort, (_match, port: string) => mapPort(port));
}

import { baseName } from "../../../model/route/file-mount.ts";
import type { HeldNode, HeldPorts } from "../../lab/held-node.ts";

/** The node that a command's requests are redirected to. */
export interface TargetRewrite {
  readonly node: Pick<HeldNode, "lndDir">;
  /** The node's ports. */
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
  const mapPort = (matchedPort: string) =>
    String(Number(matchedPort) === known.rest ? ports.rest : ports.rpc);
  const knownPort = `(${known.rest}|${known.rpc})`;
  return text
    .replace(/(?<![\w./-])(?:\/[\w.-]+)+\/lncli(?![\w./-])/g, "lncli")
    .replace(
      new RegExp(`(?<![\\w./}~-])${lndFilePattern}(?![\\w.-])`, "g"),
      (_path, file: string) =>
        `${lndDir}/${file.endsWith(".macaroon") ? `data/chain/bitcoin/regtest/${baseName(file)}` : file}`,
    )
    .replace(new RegExp(`(?<![\\w./-])(?:${folderPattern})(?![\\w.-])`, "g"), lndDir)
    .replace(
      new RegExp(`/dev/tcp/[^/\\s]+/${knownPort}(?!\\w)`, "g"),
      (_match, matchedPort: string) => `/dev/tcp/${loopback}/${mapPort(matchedPort)}`,
    )
    .replace(
      new RegExp(`(?<![\\w.$-])${hostPattern}:${knownPort}(?!\\w|\\.\\d)`, "g"),
      (_match, matchedPort: string) => `${loopback}:${mapPort(matchedPort)}`,
    )
    .replace(
      new RegExp(
        `(?<![\\w./-])((?:nc|ncat|netcat|telnet)(?:\\s+-\\S+(?:\\s+\\d+)?)*\\s+)["']?${hostPattern}["']?\\s+${knownPort}(?!\\w)`,
        "g",
      ),
      (_call, start: string, matchedPort: string) => `${start}${loopback} ${mapPort(matchedPort)}`,
    )
    .replace(
      new RegExp(`(?<![\\w.$])${knownPort}(?!\\w|\\.\\d)`, "g"),
      (_whole, matchedPort: string) => mapPort(matchedPort),
    );
}

import type { HeldNode, HeldPorts } from "../../lab/held-node.ts";

/** The node that a command's requests are redirected to. */
export interface TargetRewrite {
  readonly node: Pick<HeldNode, "lndDir">;
  /** The node's ports. */
  readonly ports: HeldPorts;
  /** The ports that the command's author knows. */
  readonly known: HeldPorts;
}

const loopback = "127.0.0.1";
/** A host in a command: a name or an address, a variable, or a command substitution. */
const host = String.raw`(?:[A-Za-z0-9_][A-Za-z0-9_.-]*|\$\{?\w+\}?|\$\([^()]*\)|\[[0-9A-Fa-f:]+\])`;
/** Folders in which images and charts keep lnd's files. */
const folders = [
  String.raw`(?:/root|/home/[\w.-]+|/data|/var/lib|/opt|/mnt|\$\{?HOME\}?|~)/\.?lnd`,
  String.raw`/\.lnd`,
  "/lnd",
].join("|");
/** One of lnd's files with its path, in any image. */
const ownFile = String.raw`~?(?:/[\w.-]+)+/(tls\.cert|\w+\.macaroon)`;

/**
 * A command's text with the author's lnd replaced by the held node: hosts before a known port, known ports, lnd's
 * folder and its files. Only whole words are replaced: `18080` stays. Shell variables are not evaluated, so a host and
 * a port that are both variables are not found.
 */
export function rewriteTargets(text: string, { node, ports, known }: TargetRewrite): string {
  const { lndDir } = node;
  const port = (found: string) => String(Number(found) === known.rest ? ports.rest : ports.rpc);
  const any = `(${known.rest}|${known.rpc})`;
  return text
    .replace(/(?<![\w./-])(?:\/[\w.-]+)+\/lncli(?![\w./-])/g, "lncli")
    .replace(
      new RegExp(`(?<![\\w./}~-])${ownFile}(?![\\w.-])`, "g"),
      (_path, file: string) =>
        `${lndDir}/${file.endsWith(".macaroon") ? `data/chain/bitcoin/regtest/${lastOf(file)}` : file}`,
    )
    .replace(new RegExp(`(?<![\\w./-])(?:${folders})(?![\\w.-])`, "g"), lndDir)
    .replace(
      new RegExp(`/dev/tcp/[^/\\s]+/${any}(?!\\w)`, "g"),
      (_place, found: string) => `/dev/tcp/${loopback}/${port(found)}`,
    )
    .replace(
      new RegExp(`(?<![\\w.$-])${host}:${any}(?!\\w|\\.\\d)`, "g"),
      (_place, found: string) => `${loopback}:${port(found)}`,
    )
    .replace(
      new RegExp(
        `(?<![\\w./-])((?:nc|ncat|netcat|telnet)(?:\\s+-\\S+(?:\\s+\\d+)?)*\\s+)["']?${host}["']?\\s+${any}(?!\\w)`,
        "g",
      ),
      (_call, start: string, found: string) => `${start}${loopback} ${port(found)}`,
    )
    .replace(new RegExp(`(?<![\\w.$])${any}(?!\\w|\\.\\d)`, "g"), (_whole, found: string) =>
      port(found),
    );
}

const lastOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);

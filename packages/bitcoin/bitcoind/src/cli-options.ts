import { homedir } from "node:os";
import { resolve } from "node:path";
import { readCookie } from "./cookie.ts";

/** Where a bitcoind listens, and its credentials. */
export interface Connection {
  /** The server's URL, such as `http://127.0.0.1:18443`. */
  readonly url: string;
  readonly user: string;
  readonly password: string;
}

/** A parsed command line of bitcoin-cli. */
export interface CliOptions {
  /** Applies the command line's connection flags to a default. Throws a CliError. */
  overrideConnection(defaults: Connection): Connection;
  /** The cookie file that the command line names, if it has no password. */
  readonly cookiePath: string | undefined;
  readonly wallet: string | undefined;
  readonly isNamed: boolean;
  readonly generates: boolean;
  readonly wantsInfo: boolean;
  readonly wantsHelp: boolean;
  /** How long to keep trying to connect. */
  readonly waitMs: number;
  readonly timeoutMs: number;
  /** The method and its arguments. */
  readonly args: readonly string[];
}

/** A problem that ends bitcoin-cli with exit code 1. The message is printed as it is. */
export class CliError extends Error {
  override readonly name = "CliError";
}

const valueFlags = [
  "rpcconnect",
  "rpcport",
  "rpcuser",
  "rpcpassword",
  "rpcwallet",
  "rpcwaittimeout",
  "rpcclienttimeout",
  "chain",
  "datadir",
  "rpccookiefile",
];
const switches = [
  "regtest",
  "named",
  "generate",
  "getinfo",
  "rpcwait",
  "norpccookiefile",
  "help",
  "h",
  "?",
];
/** Flags about bitcoin.conf, which is not read, and about colour. */
const ignoredFlags = ["conf", "noconf", "color"];
const unsupportedFlags = [
  "netinfo",
  "addrinfo",
  "stdin",
  "stdinrpcpass",
  "stdinwalletpassphrase",
  "testnet",
  "testnet4",
  "signet",
];
/** The limit of a wait that bitcoin-cli would not limit. */
const maxWaitSeconds = 86_400;

/** The help text of bitcoin-cli. */
export const cliHelp = `Usage: leaderlab bitcoin-cli [--dir FOLDER] [options] <command> [params]
       leaderlab bitcoin-cli [--dir FOLDER] [options] -named <command> [name=value]...
       leaderlab bitcoin-cli [--dir FOLDER] [options] -generate [nblocks]
       leaderlab bitcoin-cli [--dir FOLDER] help       List the commands

Calls the JSON-RPC server of \`leaderlab up\`. With --dir, the address and credentials are the lab's,
whatever the options say. Without it, they come from the options, or else from BITCOIND_RPC_URL,
BITCOIND_RPC_USER and BITCOIND_RPC_PASSWORD, or else from your project's lab.

Options:
  -generate              Mine blocks to a new address of the wallet (default: 1)
  -getinfo               Print a summary of the chain and the wallet
  -named                 Pass arguments as name=value
  -rpcwallet=<name>      The wallet to use
  -rpcconnect=<ip>       The server's address (default: 127.0.0.1)
  -rpcport=<port>        The server's port (default: 18443)
  -rpcuser=<user>, -rpcpassword=<pw>
  -datadir=<dir>         Without -rpcpassword, use the cookie in <dir>/regtest/.cookie
  -rpccookiefile=<file>  Use this cookie instead. A relative path starts at <dir>/regtest
  -rpcwait               Wait until the lab is ready, even if it does not exist yet
  -rpcwaittimeout=<n>    Give up waiting after n seconds
  -rpcclienttimeout=<n>  The timeout of a request in seconds (default: 900)
  -regtest, -chain=regtest, -conf=<file>, -color=<when>
                         Accepted without effect
`;

/** Splits the leading flags from the arguments. A flag has one or two dashes. */
function readFlags(argv: readonly string[]) {
  const firstArgument = argv.findIndex((text) => !text.startsWith("-"));
  const count = firstArgument < 0 ? argv.length : firstArgument;
  const flags = new Map<string, string>();
  for (const text of argv.slice(0, count)) {
    const [, name = "", value = ""] = /^--?([^=]*)(?:=(.*))?$/s.exec(text) ?? [];
    if (unsupportedFlags.includes(name) || (name === "chain" && value !== "regtest")) {
      throw new CliError(
        `error: leaderlab does not simulate ${text}; see leaderlab bitcoin-cli -help`,
      );
    }
    if (![...valueFlags, ...switches, ...ignoredFlags].includes(name)) {
      // The value is left out, because it may be a password.
      throw new CliError(`Error parsing command line arguments: Invalid parameter -${name}`);
    }
    flags.set(name, value);
  }
  return { flags, args: argv.slice(count) };
}

function readUrl(flags: ReadonlyMap<string, string>, defaultUrl: string): string {
  const [connect, port] = [flags.get("rpcconnect"), flags.get("rpcport")];
  const parse = (text: string, source: string) => {
    if (URL.canParse(text) && text.startsWith("http://")) return new URL(text);
    throw new CliError(`error: Invalid address provided in ${source}`);
  };
  const url = parse(defaultUrl, "BITCOIND_RPC_URL");
  if (connect) {
    const isBareIpv6 = /^[^[]*:.*:/.test(connect);
    const { hostname, port: givenPort } = parse(
      `http://${isBareIpv6 ? `[${connect}]` : connect}`,
      "-rpcconnect",
    );
    url.host = `${hostname}:${givenPort || url.port}`;
  }
  if (port !== undefined) {
    if (!/^[1-9]\d{0,4}$/.test(port) || Number(port) > 65_535)
      throw new CliError(`error: Invalid port provided in -rpcport: ${port}`);
    url.port = port;
  }
  return url.origin;
}

/** Mirrors: Bitcoin Core GetAuthCookieFile. Deviates: only a flag makes it look for a cookie. */
function findCookie(flags: ReadonlyMap<string, string>): string | undefined {
  const [folder, file] = [flags.get("datadir"), flags.get("rpccookiefile")];
  if (flags.get("rpcpassword") || flags.has("norpccookiefile") || !(folder || file))
    return undefined;
  return resolve(folder || resolve(homedir(), ".bitcoin"), "regtest", file || ".cookie");
}

/** Parses a command line. Throws a CliError. */
export function readCliOptions(argv: readonly string[]): CliOptions {
  const { flags, args } = readFlags(argv);
  const isOn = (name: string) => flags.has(name) && flags.get(name) !== "0";
  const readMs = (name: string, defaultSeconds: number) => {
    const text = flags.get(name) ?? String(defaultSeconds);
    if (!/^\d+$/.test(text))
      throw new CliError(`error: -${name} takes a number of seconds, not "${text}"`);
    return Math.min(Number(text) || maxWaitSeconds, maxWaitSeconds) * 1000;
  };
  const cookiePath = findCookie(flags);
  return {
    overrideConnection: (defaults) => ({
      url: readUrl(flags, defaults.url),
      user: flags.get("rpcuser") ?? defaults.user,
      password: flags.get("rpcpassword") ?? defaults.password,
      ...(cookiePath !== undefined && readCookie(cookiePath)),
    }),
    cookiePath,
    wallet: flags.get("rpcwallet"),
    isNamed: isOn("named"),
    generates: isOn("generate"),
    wantsInfo: isOn("getinfo"),
    wantsHelp: ["help", "h", "?"].some(isOn),
    waitMs: isOn("rpcwait") ? readMs("rpcwaittimeout", 0) : 0,
    timeoutMs: readMs("rpcclienttimeout", 900),
    args,
  };
}

import { type Backend, parseAddress, type SocketAddress } from "@leaderlab/leader-proxy";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import {
  anyString,
  choice,
  flag,
  repeatedFlag,
  secondsBetween,
  toggle,
} from "../command-line/flag.ts";
import { nodeAddressForm } from "../command-line/node-address.ts";
import { parseBackends } from "../command-line/parse-backends.ts";
import { checkOutput } from "../files/check-output.ts";

/** The options of `leaderlab drill`. */
export interface DrillCommandOptions {
  /** The addresses that clients use. */
  readonly rest: SocketAddress | undefined;
  readonly grpc: SocketAddress | undefined;
  readonly nodes: readonly Backend[];
  readonly certPath: string | undefined;
  readonly macaroonPath: string;
  /** The DSN with which to read the fence's status. */
  readonly postgres: string | undefined;
  readonly stop: string | undefined;
  readonly restore: string | undefined;
  readonly timeoutMs: number;
  readonly isConfirmed: boolean;
  readonly format: "text" | "json" | "junit";
  readonly output: string | undefined;
}

const maxNodes = 10;

const flags = {
  url: flag({
    placeholder: "URL",
    help: "Your apps' REST address, such as https://lnd:8080.",
    read: readUrl,
  }),
  grpc: flag({
    placeholder: "HOST:PORT",
    help: "Your apps' gRPC address.",
    read: readAddress,
  }),
  node: repeatedFlag({
    placeholder: nodeAddressForm,
    help: "A node's address, as in `leaderlab proxy`. Repeat for each node. NAME becomes $LEADER.",
    read: anyString,
  }),
  cert: flag({
    placeholder: "FILE",
    help: "The certificates your apps trust, usually lnd's tls.cert. Default: the system's authorities.",
    read: anyString,
  }),
  macaroon: flag({
    placeholder: "FILE",
    help: "lnd's readonly.macaroon, sent only to servers with a verified certificate.",
    read: anyString,
  }),
  postgres: flag({
    placeholder: "DSN",
    help: "lnd's database, with any login. A problem in the fence's status then fails the drill. Put the password into PGPASSWORD or ~/.pgpass, because the process list shows a DSN.",
    read: anyString,
  }),
  stop: flag({
    placeholder: "COMMAND",
    help: "A shell command that stops, kills or freezes the node $LEADER. Without it, the drill only observes.",
    read: readCommand,
  }),
  restore: flag({
    placeholder: "COMMAND",
    help: "A shell command that brings $LEADER back, if nothing else does. It also runs after a failure or Ctrl-C. Kill and restart a frozen node, because resuming it can close a channel, even with the fence. To test the fence, follow docs/guides/drill.md#prove-the-fence.",
    read: readCommand,
  }),
  timeout: flag({
    placeholder: "DURATION",
    help: "The longest acceptable outage. The channels, and then the stopped node, each get as long to recover.",
    initial: "5m",
    read: secondsBetween(1, 7200),
  }),
  yes: toggle("Run --stop without asking."),
  format: choice({
    placeholder: "FORMAT",
    help: "text, json or junit. Default: text.",
    names: ["text", "json", "junit"],
  }),
  output: flag({
    placeholder: "FILE",
    short: "o",
    help: "Write the report here, and the text to stdout.",
    read: anyString,
  }),
  json: toggle("The same as --format json."),
};

/** The command-line definition of `leaderlab drill`. */
export const drillCommandLine: CommandLine<typeof flags, DrillCommandOptions> = {
  name: "drill",
  forms: ["--url URL --macaroon FILE [--node NODE ...] [--stop COMMAND] [flags]"],
  about:
    "Proves that your running lnd cluster fails over. It stops the leader with your command until every node has taken over once, and checks what clients see and that channels recover. It only reads from lnd, and stops nothing on mainnet, on bolt or sqlite, or if something is already wrong.",
  flags,
  groups: {
    "Your cluster": ["url", "grpc", "node", "macaroon", "cert", "postgres"],
    Failover: ["stop", "restore", "timeout", "yes"],
  },
  examples: [
    "--url https://lnd:8080 --cert tls.cert --macaroon readonly.macaroon",
    "--grpc lb:10009 --node a=a --node b=b --macaroon ro --stop 'docker kill $LEADER'",
  ],
  notes: "Exit code 0: pass; 1: fail; 2: inconclusive, or bad input.",
  read(values) {
    const { url: rest, grpc, cert, macaroon, stop, restore, output, json } = values;
    if (rest === undefined && grpc === undefined)
      throw new UsageError("pass the addresses that your apps use: --url, --grpc or both");
    if (macaroon === undefined) throw new UsageError("pass lnd's readonly.macaroon as --macaroon");
    if (restore !== undefined && stop === undefined)
      throw new UsageError("--restore requires --stop");
    if (values.node.length > maxNodes)
      throw new UsageError(`--node can be given ${maxNodes} times at most`);
    const format = values.format ?? (json ? "json" : "text");
    if (json && format !== "json") throw new UsageError(`pass either --json or --format ${format}`);
    if (output !== undefined) checkOutput("--output", output, [macaroon, cert ?? macaroon]);
    return {
      rest,
      grpc,
      nodes: parseBackends(values.node),
      certPath: cert,
      macaroonPath: macaroon,
      postgres: values.postgres,
      stop,
      restore,
      timeoutMs: values.timeout * 1000,
      isConfirmed: values.yes,
      format,
      output,
    };
  },
};

function readUrl(text: string): SocketAddress {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === "https:" && url.href === `${url.origin}/`)
    return readAddress(`${url.hostname}:${url.port || 443}`, "url");
  // The value is not quoted, because the terminal cannot recognize a password in a malformed URL.
  throw new UsageError(
    "--url takes https://HOST[:PORT], without a path. For REST without TLS, pass only --grpc",
  );
}

function readAddress(text: string, name: string): SocketAddress {
  const address = parseAddress(text);
  if (address?.port) return address;
  throw new UsageError(
    `--${name} takes a host and a port, such as lnd:10009, not ${quoteInput(text)}`,
  );
}

function readCommand(text: string, name: string): string {
  if (text.trim() !== "") return text;
  throw new UsageError(`--${name} takes a command, such as 'docker restart $LEADER'`);
}

import { createSeededRandom } from "@leaderlab/clock";
import { formatLinkName, type LinkName, parseLinkName } from "@leaderlab/cluster-faults";
import { type Address, startStandaloneLink } from "@leaderlab/cluster-faults/links";
import { CommandError, UsageError } from "@leaderlab/options";
import { quoteInput, wrapText } from "@leaderlab/text";
import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { flag, integerBetween, port, toggle } from "../command-line/flag.ts";
import { firstSignal } from "../terminal/terminal.ts";

const flags = {
  listen: flag({ placeholder: "HOST:PORT", help: "The listen address.", read: readAddress }),
  to: flag({
    placeholder: "HOST:PORT",
    help: "The upstream server.",
    read: readAddress,
  }),
  name: flag({
    placeholder: "FROM:TO",
    help: "The link's name in `leaderlab fault --link`.",
    initial: "client:server",
    read: readName,
  }),
  control: flag({
    placeholder: "PORT",
    help: "The fault API's port on 127.0.0.1; 0 picks a free one.",
    initial: "5171",
    read: port,
  }),
  seed: flag({
    placeholder: "N",
    help: "The jitter's seed. Default: random.",
    read: integerBetween(0, 0xffff_ffff),
  }),
  raw: toggle("Never parse traffic as etcd's gRPC; for other protocols."),
  json: toggle("Print the addresses as one JSON object."),
};

interface LinkOptions {
  readonly name: LinkName;
  readonly listen: Address;
  readonly to: Address;
  readonly controlPort: number;
  readonly seed: number | undefined;
  readonly readsGrpc: boolean;
  readonly isJson: boolean;
}

const linkCommandLine: CommandLine<typeof flags, LinkOptions> = {
  name: "link",
  forms: ["--listen HOST:PORT --to HOST:PORT [flags]"],
  about:
    "A TCP proxy that injects faults between any two programs, such as real lnd and etcd. Point the client at --listen. Traffic passes unchanged until you add a fault with `leaderlab fault --api http://127.0.0.1:5171`.",
  flags,
  examples: ["--listen 127.0.0.1:12379 --to 127.0.0.1:2379"],
  read({ listen, to, name, control, seed, raw, json }) {
    if (listen === undefined || to === undefined) {
      throw new UsageError(
        "--listen and --to are required, such as --listen 127.0.0.1:12379 --to 127.0.0.1:2379",
      );
    }
    return { listen, to, name, controlPort: control, seed, readsGrpc: !raw, isJson: json };
  },
};

/** Runs `leaderlab link`, a TCP proxy that injects faults, until it receives a signal. */
export const runLink = defineCommand(linkCommandLine, async (options, terminal) => {
  const { name, listen, to, seed, isJson } = options;
  const stopped = firstSignal(terminal);
  try {
    await using link = await startStandaloneLink({
      name,
      listen,
      to,
      control: { host: "127.0.0.1", port: options.controlPort },
      readsGrpc: options.readsGrpc,
      clock: terminal.clock,
      random: seed === undefined ? terminal.random : createSeededRandom(seed),
    });
    const ready = {
      kind: "ready",
      name: formatLinkName(name),
      listen: formatAddress(link.address),
      to: formatAddress(to),
      api: link.controlUrl,
    };
    const text = `link ${ready.name}: ${ready.listen} → ${ready.to}; fault API at ${ready.api}`;
    terminal.out(`${isJson ? JSON.stringify(ready) : wrapText(text, terminal.columns)}\n`);
    await stopped;
    return { code: 0 };
  } catch (error) {
    const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
    if (code === undefined || port === undefined) throw error;
    throw new CommandError(`cannot listen on port ${port} (${code})`);
  }
});

function readName(text: string): LinkName {
  const name = parseLinkName(text);
  if (name !== undefined) return name;
  throw new UsageError(`--name takes FROM:TO, not ${quoteInput(text)}`);
}

function readAddress(text: string, name: string): Address {
  const [, host, digits] = /^(\[[0-9a-fA-F:]+\]|[A-Za-z0-9._-]+):(\d+)$/.exec(text) ?? [];
  if (host === undefined || digits === undefined) {
    throw new UsageError(
      `--${name} takes HOST:PORT, such as 127.0.0.1:2379, not ${quoteInput(text)}`,
    );
  }
  return { host: host.replace(/^\[|\]$/g, ""), port: port(digits, name) };
}

function formatAddress({ host, port }: Address): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

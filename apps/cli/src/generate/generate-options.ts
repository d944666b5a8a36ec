import { type GeneratorName, generatorNames } from "@leaderlab/check-formats";
import {
  allProxyFormats,
  bitcoinNetworks,
  type GenerateOptions,
  generateDefaults,
} from "@leaderlab/check-proxies";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { contractFlag } from "../check/file-flags.ts";
import type { CommandLine } from "../command-line/command-line.ts";
import { choice, flag, repeatedFlag, toggle } from "../command-line/flag.ts";
import { defaultNodePorts, parseNodeAddress } from "../command-line/node-address.ts";
import { didYouMean } from "../command-line/suggestion.ts";
import { checkPeerPorts } from "./peer-ports.ts";
import { describeUnusedFlags } from "./unused-flags.ts";

/** The options of `leaderlab generate`. */
export interface GenerateRequest {
  readonly target: GeneratorName;
  readonly options: GenerateOptions;
  readonly isJson: boolean;
  /** One message for each given flag that the target ignores, and for a peer port that is left out. */
  readonly warnings: readonly string[];
}

const nodeForm = "[NAME=]HOST[:GRPC[:REST[:PEER]]]";
const listenForm = "[HOST:]GRPC[:REST[:PEER]]";

const listProxies = (findsLeader: boolean) =>
  new Intl.ListFormat("en-GB").format(
    allProxyFormats.filter((format) => format.findsLeader === findsLeader).map(({ name }) => name),
  );

const flags = {
  node: repeatedFlag({
    placeholder: nodeForm,
    help: "A node. Repeat for each of two or more. Default: lnd-1=10.0.0.1:10009:8080:9735 and two more.",
    read: readNode,
  }),
  listen: flag({
    placeholder: listenForm,
    help: `Where clients and peers connect. Not for kubernetes. PEER is for ${listProxies(true)}, and defaults to 9735 unless the proxy may share a machine with a node.`,
    initial: ":10009:8080",
    read: (text, name) => readAddress(text, name, listenForm),
  }),
  "proxy-address": flag({
    placeholder: "HOST:GRPC:REST",
    help: `The address of \`leaderlab proxy\`, for ${listProxies(false)}.`,
    initial: "127.0.0.1:11009:8090",
    read(text, name) {
      const address = readAddress(text, name, "[HOST:]GRPC[:REST]");
      if (address.peerPort === undefined) return address;
      throw new UsageError(`--${name} takes no peer port, because \`leaderlab proxy\` has none`);
    },
  }),
  "proxy-admin": flag({
    placeholder: "PORT",
    help: `The admin port of \`leaderlab proxy\`, for ${listProxies(false)}.`,
    initial: "9110",
    read: (text, name) => parsePort(name, text),
  }),
  "bitcoin-network": choice({
    placeholder: "NETWORK",
    help: `The Bitcoin network, for kubernetes: ${bitcoinNetworks.join(", ")}.`,
    names: bitcoinNetworks,
    initial: "mainnet",
  }),
  fence: toggle(
    "For kubernetes: keep the data in Postgres, with the fence, the watchdog and its handover. This is the default.",
  ),
  "no-fence": toggle(
    "For kubernetes: keep the data in etcd, which lnd will deprecate, with only the watchdog. An old leader that wakes can then corrupt a channel.",
  ),
  "no-etcd-tls": toggle(
    "For kubernetes: connect to etcd in plain text. Whoever reaches etcd can then change the election, and any data there.",
  ),
  contract: contractFlag,
  json: toggle("Print one JSON object, with the configuration as its text."),
};

/** The command-line definition of `leaderlab generate`. */
export const generateCommandLine: CommandLine<typeof flags, GenerateRequest> = {
  name: "generate",
  forms: [`${generatorNames.join("|")} [flags]`],
  about:
    "Writes a reference configuration for a leader-elected lnd cluster: gRPC and REST reach only the leader, and the proxies close streams to a former leader. HAProxy and Envoy check the nodes themselves; nginx, Caddy and Traefik forward to `leaderlab proxy`, because they cannot match lnd's state or do not close streams. HAProxy, Envoy and Kubernetes route the peer port too. Comments explain each setting, and which address lnd must announce.",
  flags,
  examples: [
    "haproxy --node lnd-1=10.0.0.1 --node lnd-2=10.0.0.2 > haproxy.cfg",
    "kubernetes --bitcoin-network signet > lnd.yaml",
  ],
  notes: "Flags that the target ignores cause warnings on stderr. Exit code 0; 2 for bad input.",
  allowPositionals: true,
  read(values, [name, ...extra], given) {
    const { node, listen, "proxy-address": proxy, "proxy-admin": adminPort, contract } = values;
    const target = generatorNames.find((candidate) => candidate === name);
    if (target === undefined || extra.length > 0) {
      throw new UsageError(
        `expected one of ${generatorNames.join(", ")}${didYouMean(name ?? "", generatorNames)}`,
      );
    }
    const named = node.map((entry, index) => ({ name: `lnd-${index + 1}`, ...entry }));
    const nodes = named.length === 0 ? generateDefaults.nodes : named;
    if (nodes.length < 2)
      throw new UsageError("at least two --node flags are required: a leader and a standby");
    if (new Set(nodes.map((entry) => entry.name)).size < nodes.length) {
      throw new UsageError("two --node flags have the same name");
    }
    if (values.fence && values["no-fence"])
      throw new UsageError("--fence and --no-fence contradict each other. Pass only one.");
    const options = {
      nodes,
      contract,
      listen,
      leaderProxy: { ...proxy, adminPort },
      network: values["bitcoin-network"],
      isFenced: !values["no-fence"],
      hasEtcdTls: !values["no-etcd-tls"],
    };
    const warnings = [
      ...describeUnusedFlags(target, options, given),
      ...checkPeerPorts(target, options),
    ];
    return { target, options, isJson: values.json, warnings };
  },
};

function readNode(text: string) {
  const [, address = text, peer] = /^([^:]+:\d+:\d+):(\d+)$/.exec(text) ?? [];
  const node = {
    ...defaultNodePorts,
    ...parseNodeAddress(address, "node", nodeForm),
    ...readPeerPort("node", peer),
  };
  // Both are written into configuration files without quotes.
  const isPlain = (word: string) => /^[A-Za-z0-9][\w.-]*$/.test(word);
  if (isPlain(node.host) && isPlain(node.name ?? "lnd")) return node;
  throw new UsageError(
    `--node takes a name and a host of letters, digits, dots, _ and -, not ${quoteInput(text)}`,
  );
}

/** Parses `[HOST:]GRPC[:REST[:PEER]]`. An error message shows `form`. */
function readAddress(text: string, name: string, form: string) {
  const match = /^(?:([\w.*-]*[.*a-zA-Z-][\w.*-]*)?:)?(\d+)(?::(\d+)(?::(\d+))?)?$/.exec(text);
  if (match === null) throw new UsageError(`--${name} takes ${form}, not ${quoteInput(text)}`);
  const [, host = "", grpc = "", rest = "8080", peer] = match;
  return {
    host: host === "*" ? "" : host,
    grpcPort: parsePort(name, grpc),
    restPort: parsePort(name, rest),
    ...readPeerPort(name, peer),
  };
}

function readPeerPort(name: string, text: string | undefined): { peerPort?: number } {
  return text === undefined ? {} : { peerPort: parsePort(name, text) };
}

function parsePort(name: string, text: string): number {
  const port = Number(text);
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port;
  throw new UsageError(`--${name}: ${text} is not a valid port`);
}

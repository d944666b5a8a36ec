import {
  type GenerateOptions,
  type GeneratorName,
  generateDefaults,
  generatorNames,
} from "@leaderlab/check/generate";
import { contractFlag } from "../check/file-flags.ts";
import type { CommandLine } from "../command-line/command-line.ts";
import { flag, repeatedFlag, toggle } from "../command-line/flag.ts";
import {
  defaultNodePorts,
  nodeAddressForm,
  parseNodeAddress,
} from "../command-line/node-address.ts";
import { didYouMean } from "../command-line/suggestion.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { describeUnusedFlags } from "./unused-flags.ts";

/** The options of `leaderlab generate`. */
export interface GenerateRequest {
  readonly target: GeneratorName;
  readonly options: GenerateOptions;
  readonly isJson: boolean;
  /** One message for each given flag that the target ignores. */
  readonly warnings: readonly string[];
}

const flags = {
  node: repeatedFlag({
    placeholder: nodeAddressForm,
    help: "A node. Repeat the flag for each of at least two nodes. Default: lnd-1=10.0.0.1:10009:8080 and two more.",
    read: readNode,
  }),
  listen: flag({
    placeholder: "[HOST:]GRPC[:REST]",
    help: "The address that clients connect to. Not for kubernetes.",
    initial: ":10009:8080",
    read: readAddress,
  }),
  "proxy-address": flag({
    aliases: ["proxy"],
    placeholder: "HOST:GRPC:REST",
    help: "The address of `leaderlab proxy`, for nginx, caddy and traefik.",
    initial: "127.0.0.1:11009:8090",
    read: readAddress,
  }),
  "proxy-admin": flag({
    placeholder: "PORT",
    help: "The admin port of `leaderlab proxy`, for nginx, caddy and traefik.",
    initial: "9110",
    read: (text, name) => parsePort(name, text, 0),
  }),
  contract: contractFlag,
  json: toggle("Print one JSON object, with the configuration as its text."),
};

/** The command-line definition of `leaderlab generate`. */
export const generateCommandLine: CommandLine<typeof flags, GenerateRequest> = {
  name: "generate",
  forms: [`${generatorNames.join("|")} [flags]`],
  about:
    "Writes a reference configuration for a leader-elected lnd cluster: gRPC and REST reach only the leader, and the proxies close streams to a former leader. HAProxy and Envoy check the nodes themselves; nginx, Caddy and Traefik forward to `leaderlab proxy`, because they cannot match lnd's state or do not close streams. Comments in the output explain each setting.",
  flags,
  examples: [
    "haproxy --node lnd-1=10.0.0.1 --node lnd-2=10.0.0.2 > haproxy.cfg",
    "kubernetes > lnd.yaml",
  ],
  notes: "A flag that the target ignores gets a warning on stderr. Exit code 0; 2 for bad input.",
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
    const options = { nodes, contract, listen, leaderProxy: { ...proxy, adminPort } };
    const warnings = describeUnusedFlags(target, options, given);
    return { target, options, isJson: values.json, warnings };
  },
};

function readNode(text: string) {
  const node = { ...defaultNodePorts, ...parseNodeAddress(text, "node") };
  // Both are written into configuration files without quotes.
  const isPlain = (word: string) => /^[A-Za-z0-9][\w.-]*$/.test(word);
  if (isPlain(node.host) && isPlain(node.name ?? "lnd")) return node;
  throw new UsageError(
    `--node takes a name and a host of letters, digits, dots, _ and -, not "${text}"`,
  );
}

/** Parses `[HOST:]GRPC[:REST]`. */
function readAddress(text: string, name: string) {
  const match = /^(?:([\w.*-]*[.*a-zA-Z-][\w.*-]*)?:)?(\d+)(?::(\d+))?$/.exec(text);
  if (match === null) throw new UsageError(`--${name} takes [HOST:]GRPC[:REST], not "${text}"`);
  const [, host = "", grpc, rest] = match;
  return {
    host: host === "*" ? "" : host,
    grpcPort: parsePort(name, grpc, 10_009),
    restPort: parsePort(name, rest, 8080),
  };
}

function parsePort(name: string, text: string | undefined, fallback: number): number {
  const port = text === undefined ? fallback : Number(text);
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port;
  throw new UsageError(`--${name}: ${text} is not a valid port`);
}

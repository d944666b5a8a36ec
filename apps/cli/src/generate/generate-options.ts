import {
  type GenerateOptions,
  type GeneratorName,
  generateDefaults,
  generatorNames,
  type NamedNode,
} from "@leaderlab/check/generate";
import { contractFlag } from "../check/file-flags.ts";
import type { CommandLine } from "../command-line/command-line.ts";
import { flag, repeatedFlag } from "../command-line/flag.ts";
import { didYouMean } from "../command-line/suggestion.ts";
import { UsageError } from "../command-line/usage-error.ts";

/** The options of `leaderlab generate`. */
export interface GenerateRequest {
  readonly target: GeneratorName;
  readonly options: GenerateOptions;
}

const flags = {
  node: repeatedFlag({
    placeholder: "NAME=HOST[:GRPC[:REST]]",
    help: "A node; at least two. Default: lnd-1=10.0.0.1:10009:8080 and two more.",
    read: readNode,
  }),
  listen: flag({
    placeholder: "[HOST:]GRPC[:REST]",
    help: "Where clients connect.",
    initial: ":10009:8080",
    read: readPlace,
  }),
  proxy: flag({
    placeholder: "HOST:GRPC:REST",
    help: "Where `leaderlab proxy` is.",
    initial: "127.0.0.1:11009:8090",
    read: readPlace,
  }),
  "proxy-admin": flag({
    placeholder: "PORT",
    help: "Its admin port.",
    initial: "9110",
    read: (text, name) => portOf(name, text, 0),
  }),
  contract: contractFlag,
};

/** The command line of `leaderlab generate`. */
export const generateLine: CommandLine<typeof flags, GenerateRequest> = {
  name: "generate",
  forms: [`${generatorNames.join("|")} [flags]`],
  about:
    "Writes a reference configuration for a leader-elected lnd cluster: gRPC and REST reach only the leader, and streams to an old leader are ended. HAProxy and Envoy check the nodes themselves; nginx, Caddy and Traefik forward to `leaderlab proxy`, because they cannot match lnd's state or do not end streams. Comments give the reasons.",
  flags,
  examples: [
    "haproxy --node lnd-1=10.0.0.1 --node lnd-2=10.0.0.2 > haproxy.cfg",
    "kubernetes > lnd.yaml",
  ],
  notes: "Exit code 0; 2 for bad input.",
  hasWords: true,
  read({ node, listen, proxy, "proxy-admin": adminPort, contract }, [name, ...more]) {
    const target = generatorNames.find((one) => one === name);
    if (target === undefined || more.length > 0) {
      throw new UsageError(
        `expected one of ${generatorNames.join(", ")}${didYouMean(name ?? "", generatorNames)}`,
      );
    }
    const nodes = node.length === 0 ? generateDefaults.nodes : node;
    if (nodes.length < 2)
      throw new UsageError("at least two --node flags are required: a leader and a standby");
    if (new Set(nodes.map((one) => one.name)).size < nodes.length) {
      throw new UsageError("two --node flags have the same name");
    }
    return { target, options: { nodes, contract, listen, leaderProxy: { ...proxy, adminPort } } };
  },
};

function readNode(text: string): NamedNode {
  const parts = /^([A-Za-z0-9][\w.-]*)=([A-Za-z0-9][\w.-]*)(?::(\d+)(?::(\d+))?)?$/.exec(text);
  if (parts === null) throw new UsageError(`--node takes NAME=HOST[:GRPC[:REST]], not "${text}"`);
  const [, name = "", host = "", grpc, rest] = parts;
  return {
    name,
    host,
    grpcPort: portOf("node", grpc, 10_009),
    restPort: portOf("node", rest, 8080),
  };
}

/** `[HOST:]GRPC[:REST]` */
function readPlace(text: string, name: string) {
  const parts = /^(?:([\w.*-]*[.*a-zA-Z-][\w.*-]*)?:)?(\d+)(?::(\d+))?$/.exec(text);
  if (parts === null) throw new UsageError(`--${name} takes [HOST:]GRPC[:REST], not "${text}"`);
  const [, host = "", grpc, rest] = parts;
  return {
    host: host === "*" ? "" : host,
    grpcPort: portOf(name, grpc, 10_009),
    restPort: portOf(name, rest, 8080),
  };
}

function portOf(name: string, text: string | undefined, otherwise: number): number {
  const port = text === undefined ? otherwise : Number(text);
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port;
  throw new UsageError(`--${name}: ${text} is not a valid port`);
}

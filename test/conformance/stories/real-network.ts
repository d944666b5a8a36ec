import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { connect } from "node:tls";
import { promisify } from "node:util";
import { createRealClock } from "@leaderlab/clock/real";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { StoryNetwork } from "./story-network.ts";
import type { NodeName } from "./values.ts";

/** The addresses of a running node, and the paths of its credentials. */
export type RealNode = Record<"rest" | "grpc" | "peer" | "cert" | "macaroon", string>;

/** The contents of a network file. See README.md. */
interface NetworkFile {
  readonly nodes: Record<NodeName, RealNode>;
  readonly closedAddress: string;
  readonly mine: readonly string[];
  readonly fund: readonly string[];
  readonly stop?: readonly string[];
  readonly kill?: readonly string[];
  readonly start?: readonly string[];
}

/** Connects to running nodes that a JSON file describes. */
export function connectRealNetwork(
  path: string,
): StoryNetwork & { kill(node: NodeName): Promise<void> } {
  const file = JSON.parse(readFileSync(path, "utf8")) as NetworkFile;
  const run = async (
    name: "mine" | "fund" | "stop" | "kill" | "start",
    values: Record<string, unknown>,
  ) => {
    const [program, ...args] = (file[name] ?? []).map((part) =>
      part.replaceAll(/\{(\w+)\}/g, (_, key: string) => String(values[key])),
    );
    if (program === undefined) throw new Error(`This story needs a "${name}" command in ${path}.`);
    return (await promisify(execFile)(program, args)).stdout.trim();
  };
  return {
    ...connectRealNodes(file.nodes),
    closedAddress: file.closedAddress,
    mine: async (blocks) => void (await run("mine", { blocks })),
    fund: (address, satoshis) => run("fund", { address, satoshis }),
    stop: async (node) => void (await run("stop", { node })),
    kill: async (node) => void (await run("kill", { node })),
    start: async (node) => void (await run("start", { node })),
  };
}

/** Returns the part of a network that only calls its running nodes. */
export function connectRealNodes(
  nodes: Record<NodeName, RealNode>,
): Omit<StoryNetwork, "closedAddress" | "mine" | "fund" | "stop" | "start"> {
  const clock = createRealClock();
  const readCert = (node: NodeName) => readFileSync(nodes[node].cert);
  const macaroon = (node: NodeName) => readFileSync(nodes[node].macaroon, "hex");
  return {
    connect(node) {
      const { hostname, port } = new URL(`https://${nodes[node].rest}`);
      return connect({ host: hostname, port: Number(port), ca: readCert(node) });
    },
    async *grpc(node, method, request) {
      const client = createRpcClient(nodes[node].grpc, { ca: readCert(node) });
      const settings = { metadata: { macaroon: macaroon(node) } };
      try {
        if (method.kind === "unary") yield await client.unary(method as never, request, settings);
        else yield* client.serverStream(method as never, request, settings);
      } finally {
        client.close();
      }
    },
    macaroon,
    peerAddress: (node) => nodes[node].peer,
    wait: (ms) => clock.sleep(ms),
    [Symbol.asyncDispose]: async () => {},
  };
}

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "node:tls";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { StoryDefinition } from "../conformance/stories/play-story.ts";
import type { StoryNetwork } from "../conformance/stories/story-network.ts";
import { type NodeName, nodeNames } from "../conformance/stories/values.ts";
import { freePort } from "../harness/free-port.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import type { Resources } from "./environment.ts";
import { query } from "./fenced-database.ts";
import { createLauncher, type LndRun, launchLnd } from "./launcher.ts";
import { requestJson } from "./request-json.ts";
import { startStoryBitcoind, startStoryBtcd } from "./story-chains.ts";
import { clock, waitFor } from "./wait-for.ts";

/** The addresses of a node, which it keeps across restarts, and the paths of its credentials. */
export type RealNode = Record<"rest" | "grpc" | "peer" | "cert" | "macaroon", string>;

/** A story's network of real programs. */
export interface RealNetwork extends StoryNetwork {
  readonly nodes: Readonly<Record<NodeName, RealNode>>;
  kill(node: NodeName): Promise<void>;
}

const commonFlags = [
  ...["--bitcoin.regtest", "--noseedbackup", "--nobootstrap", "--debuglevel=warn"],
  // Gossip is neither delayed nor rate limited.
  ...["--trickledelay=50", "--gossip.sub-batch-delay=5ms"],
  "--gossip.max-channel-update-burst=1000",
];

const freeAddress = async () => `127.0.0.1:${await freePort()}`;

/**
 * Starts the programs that a story needs, on loopback. If its nodes use Postgres, each gets a
 * database of its own. A node that the story restarts also gets `restartFlags`.
 */
export async function startRealNetwork(
  resources: Resources,
  story: Pick<StoryDefinition, "flags" | "programs">,
  restartFlags: readonly string[] = [],
): Promise<RealNetwork> {
  const { folder, defer } = resources;
  const { lndFlags, ...chain } = await (story.programs ? startStoryBitcoind : startStoryBtcd)(
    resources,
  );
  const usesPostgres = story.flags.includes("--db.backend=postgres");
  const dsn = usesPostgres ? defer(await startRealPostgres(folder)).dsn : undefined;
  const nodes = {} as Record<NodeName, RealNode>;
  const launcher = defer(createLauncher(join(folder, "launcher")));
  const processes = {} as Record<NodeName, LndRun>;
  const launch = async (name: NodeName, flags: readonly string[] = []) => {
    const { rest, grpc, peer } = nodes[name];
    processes[name] = await launchLnd(launcher, { name, rpcAddress: grpc, restAddress: rest }, [
      ...[`--lnddir=${join(folder, name)}`, `--alias=${name}`],
      ...[`--restlisten=${rest}`, `--rpclisten=${grpc}`],
      ...[`--listen=${peer}`, `--externalip=${peer}`],
      ...[...commonFlags, ...lndFlags, ...story.flags, ...flags],
      ...(dsn ? [`--db.postgres.dsn=${dsn.replace("/postgres?", `/${name}?`)}`] : []),
    ]);
    await waitUntilActive(nodes[name], processes[name]);
  };
  if (story.programs !== "bitcoind") {
    // lnd does not start on a chain that has only the genesis block.
    await chain.mine(1);
    for (const name of nodeNames) {
      if (dsn) await query(dsn, `CREATE DATABASE ${name}`);
      nodes[name] = await planNode(join(folder, name));
    }
    await Promise.all(nodeNames.map((name) => launch(name)));
  }
  return {
    ...chain,
    ...connectToNodes(nodes),
    nodes,
    closedAddress: await freeAddress(),
    stop: (name) => processes[name].kill("SIGTERM"),
    kill: (name) => processes[name].kill("SIGKILL"),
    start: (name) => launch(name, restartFlags),
    wait: (ms) => clock.sleep(ms),
    [Symbol.asyncDispose]: async () => {},
  };
}

async function planNode(lndDir: string): Promise<RealNode> {
  const [rest, grpc, peer] = [await freeAddress(), await freeAddress(), await freeAddress()];
  const macaroon = join(lndDir, "data/chain/bitcoin/regtest/admin.macaroon");
  return { rest, grpc, peer, cert: join(lndDir, "tls.cert"), macaroon };
}

async function waitUntilActive({ rest, macaroon }: RealNode, lnd: LndRun): Promise<void> {
  const port = Number(rest.split(":")[1]);
  await waitFor("lnd", async () => {
    if (lnd.hasEnded) throw new Error(`lnd exited:\n${lnd.output}`);
    const reply = await requestJson(port, "/v1/state", { headers: {}, timeoutMs: 5000 });
    return reply?.state === "SERVER_ACTIVE" && existsSync(macaroon);
  });
}

function connectToNodes(
  nodes: Record<NodeName, RealNode>,
): Pick<StoryNetwork, "connect" | "grpc" | "macaroon" | "peerAddress"> {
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
  };
}

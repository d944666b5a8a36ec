import { execFile } from "node:child_process";
import { createHmac } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { TestProcess } from "../../../harness/child-process.ts";
import { freePort } from "../../../harness/free-port.ts";
import type { Resources } from "../../../real-cluster/environment.ts";
import { programs } from "../../../real-cluster/programs.ts";
import { RealBitcoind } from "../../../real-cluster/real-bitcoind.ts";
import { requestJson } from "../../../real-cluster/request-json.ts";
import { waitFor } from "../../../real-cluster/wait-for.ts";
import type { StoryDefinition } from "../play-story.ts";
import { connectRealNodes, type RealNode } from "../real-network.ts";
import type { CliResult, StoryNetwork } from "../story-network.ts";
import { foreignAddress, type NodeName, nodeNames } from "../values.ts";

/** Bitcoin Knots with Core's relay policy, a wallet, and the fee rate that lnd assumes on regtest. */
const bitcoindFlags = [
  ...["-corepolicy=1", "-acceptnonstdtxn=0", "-disablewallet=0", "-addresstype=bech32"],
  "-fallbackfee=0.00025",
  // bitcoind writes a cookie only if it has no plain password.
  ...[
    "-rpcpassword=",
    `-rpcauth=lab:salt$${createHmac("sha256", "salt").update("lab").digest("hex")}`,
  ],
];

const freeAddress = async () => `127.0.0.1:${await freePort()}`;

/** Starts a real bitcoind, and the nodes if the story needs them. */
export async function startRealRegtest(
  resources: Resources,
  story: StoryDefinition,
): Promise<StoryNetwork> {
  const dataDir = join(resources.folder, "bitcoind");
  const chain = resources.defer(await RealBitcoind.start(dataDir, undefined, bitcoindFlags));
  const mine = (blocks: number) => chain.call("generatetoaddress", blocks, foreignAddress);
  const nodes = {} as Record<NodeName, RealNode>;
  const processes = {} as Record<NodeName, TestProcess>;
  const start = async (name: NodeName) => {
    const lndDir = join(resources.folder, name);
    nodes[name] ??= await planNode(lndDir);
    const flags = [`--lnddir=${lndDir}`, `--alias=${name}`, ...chain.lndFlags, ...story.flags];
    processes[name] = resources.defer(launchNode(nodes[name], flags));
    await waitUntilActive(nodes[name], processes[name]);
  };
  if (story.programs === "bitcoind and lnd") {
    // lnd does not start on a chain that has only the genesis block.
    await mine(1);
    for (const name of nodeNames) await start(name);
  }
  const cliFlags = ["-regtest", `-datadir=${dataDir}`, `-rpcport=${new URL(chain.url).port}`];
  return {
    ...connectRealNodes(nodes),
    bitcoind: {
      url: chain.url,
      dataDir,
      runCli: (args: readonly string[]) => runCli([...cliFlags, ...args]),
    },
    closedAddress: await freeAddress(),
    mine,
    async fund(address: string, satoshis: number) {
      const txid = String(await chain.call("sendtoaddress", address, satoshis / 1e8));
      await mine(1);
      return txid;
    },
    stop: async (name: NodeName) => void (await processes[name].kill("SIGTERM")),
    start,
  };
}

async function planNode(lndDir: string): Promise<RealNode> {
  const [rest, grpc, peer] = [await freeAddress(), await freeAddress(), await freeAddress()];
  const macaroon = join(lndDir, "data/chain/bitcoin/regtest/admin.macaroon");
  return { rest, grpc, peer, cert: join(lndDir, "tls.cert"), macaroon };
}

function launchNode({ rest, grpc, peer }: RealNode, flags: readonly string[]): TestProcess {
  return new TestProcess([
    ...([programs.lnd, "--bitcoin.regtest", "--noseedbackup", "--nobootstrap"] as const),
    ...[`--restlisten=${rest}`, `--rpclisten=${grpc}`, `--listen=${peer}`, `--externalip=${peer}`],
    ...["--trickledelay=50", "--debuglevel=warn", ...flags],
  ]);
}

async function waitUntilActive({ rest, macaroon }: RealNode, lnd: TestProcess): Promise<void> {
  const port = Number(rest.split(":")[1]);
  await waitFor("lnd", async () => {
    if (lnd.hasEnded) throw new Error(`lnd exited:\n${lnd.output}`);
    const reply = await requestJson(port, "/v1/state", { headers: {}, timeoutMs: 5000 });
    return reply?.state === "SERVER_ACTIVE" && existsSync(macaroon);
  });
}

function runCli(args: readonly string[]): Promise<CliResult> {
  return new Promise((resolve, reject) => {
    execFile(programs.bitcoinCli, args, { timeout: 60_000 }, (error, stdout, stderr) => {
      const code = error ? error.code : 0;
      if (typeof code === "number") resolve({ code, stdout, stderr });
      else reject(error);
    });
  });
}

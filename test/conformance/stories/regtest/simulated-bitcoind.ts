import { join } from "node:path";
import { createSeededRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Ledger } from "@leaderlab/ledger";
import { runBitcoinCli } from "../../../../packages/bitcoin/bitcoind/src/bitcoin-cli.ts";
import { startBitcoind } from "../../../../packages/bitcoin/bitcoind/src/server.ts";
import { temporaryFolder } from "../../../harness/temporary-folder.ts";
import type { StoryBitcoind } from "../story-network.ts";

/** Serves a ledger on a free port, with its cookie in a temporary folder. */
export async function startSimulatedBitcoind(
  ledger: Ledger,
): Promise<StoryBitcoind & { stop(): Promise<void> }> {
  const folder = temporaryFolder();
  const cookie = { path: join(folder.path, "regtest", ".cookie"), random: createSeededRandom(1) };
  const { url, stop } = await startBitcoind({
    ledger,
    port: 0,
    user: "lab",
    password: "lab",
    cookie,
  });
  return {
    url,
    dataDir: folder.path,
    async runCli(args) {
      const output = { stdout: "", stderr: "" };
      const code = await runBitcoinCli(["-regtest", `-datadir=${folder.path}`, ...args], {
        clock: createRealClock(),
        defaults: { url, user: "", password: "" },
        out: (text) => (output.stdout += text),
        err: (text) => (output.stderr += text),
      });
      return { code, ...output };
    },
    async stop() {
      await stop();
      folder[Symbol.dispose]();
    },
  };
}

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Clock, createSeededRandom } from "@leaderlab/clock";
import { type LndNode, parseLndConfig, silentLog, type WalletState } from "@leaderlab/lnd-node";
import { startLndNode } from "@leaderlab/lnd-sim";

/** Creates a folder that is removed when it is disposed. */
export function temporaryFolder(): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) };
}

/** An in-process simulated lnd with its own database. Disposing of it kills it. */
export interface SimulatedNode extends AsyncDisposable {
  readonly lnd: LndNode;
  readonly folder: string;
  /** lncli's global flags for this node. */
  readonly lncliFlags: readonly string[];
  /** Resolves when the node reaches this state. */
  reaches(state: WalletState): Promise<void>;
}

/**
 * Starts a node on free ports with its files in `folder`, which is not removed afterwards. The seed
 * determines its identity.
 */
export async function startSimulatedNode(
  folder: string,
  clock: Clock,
  flags: readonly string[] = [],
  seed = 2,
): Promise<SimulatedNode> {
  const outcome = parseLndConfig([
    `--lnddir=${folder}`,
    "--bitcoin.regtest",
    // Match the node in the recordings, which was a test build.
    "--sim.version=0.21",
    "--protocol.no-anchors",
    "--bitcoin.node=nochainbackend",
    "--rpclisten=127.0.0.1:0",
    "--restlisten=127.0.0.1:0",
    ...flags,
  ]);
  if (outcome.outcome !== "config") throw new Error(outcome.stderr.join("\n"));
  const listeners = new Set<() => void>();
  const lnd = await startLndNode(outcome.config, {
    clock,
    random: createSeededRandom(seed),
    log: silentLog,
    onEvent: () => {
      for (const listener of listeners) listener();
    },
  });
  return {
    lnd,
    folder,
    lncliFlags: [
      "--network=regtest",
      `--lnddir=${folder}`,
      `--rpcserver=${lnd.rpcAddresses[0] ?? ""}`,
    ],
    reaches: (state) =>
      new Promise((resolve) => {
        const listener = () => {
          if (lnd.state !== state) return;
          listeners.delete(listener);
          resolve();
        };
        listeners.add(listener);
        listener();
      }),
    [Symbol.asyncDispose]: async () => {
      await lnd.kill();
    },
  };
}

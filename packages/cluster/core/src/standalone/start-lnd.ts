import { requireRealNextTick } from "@leaderlab/clock";
import { walletStates } from "@leaderlab/lnd-node";
import { clusterName, nodeOptionTable } from "@leaderlab/lnd-sim";
import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import { chooseNetwork } from "../cluster/choose-network.ts";
import type { Lnd, LndOptions } from "./lnd.ts";
import { createClock, NodeGroup } from "./node-group.ts";

/**
 * Starts a simulated lnd with a new wallet on free ports, without leader election. Resolves when it
 * is serving or held, and rejects if a flag is invalid.
 *
 * @example
 * await using lnd = await startLnd({ lndFlags: ["--alias=alice"] });
 * console.log(lnd.restUrl, lnd.macaroon);
 */
export async function startLnd(given: LndOptions = {}): Promise<Lnd> {
  requireRealNextTick();
  const options = checkOptions("startLnd", given, lndOptionTable);
  const clock = createClock("startLnd", options.clock);
  const lightning = await chooseNetwork(options, clock);
  const group = new NodeGroup(clock, lightning, options.seed);
  const lnd = await group.start(clusterName, options);
  // A peer that the counterparty has started must not keep the process alive after `stop`.
  const stoppedPeers = new Set<Lnd>();
  const { stop, start, restart } = lnd;
  const startPeers = async () => {
    for (const peer of stoppedPeers) await peer.start();
    stoppedPeers.clear();
  };
  return Object.defineProperties({} as Lnd, {
    ...Object.getOwnPropertyDescriptors(lnd),
    ...Object.getOwnPropertyDescriptors({
      async stop() {
        await stop();
        for (const peer of group.nodes.slice(1)) {
          if (peer.state !== undefined) stoppedPeers.add(peer);
          await peer.stop();
        }
      },
      start: () => startPeers().then(start),
      restart: () => startPeers().then(restart),
      [Symbol.asyncDispose]: group.dispose,
    }),
  });
}

/** The options of `startLnd`. */
const lndOptionTable: OptionTable<LndOptions> = {
  ...nodeOptionTable,
  alias: is.string,
  holdIn: is.oneOf(Object.keys(walletStates)),
  lightning: is.objectWith("a network from createLightningNetwork()", "join"),
  chain: is.boolean,
};

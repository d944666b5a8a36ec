import { createScaledClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { durationMs } from "@leaderlab/golang";
import { createChainNetwork, type FailureReason } from "@leaderlab/lnd-lightning";
import type { OptionTable } from "@leaderlab/options";
import { checkOptions } from "@leaderlab/options";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type ChannelOrder, LabNetwork } from "./lab-network.ts";
import { nodeOptionTable } from "./option-tables.ts";
import { type Lnd, type LndOptions, startLndWith } from "./start-lnd.ts";

/** What `startNetwork` starts. */
export interface NetworkOptions
  extends Pick<LndOptions, "version" | "clock" | "seed" | "flags" | "history"> {
  /** Their names. Default: alice and bob. */
  readonly nodes?: readonly string[];
  /** Channels that are open from the start, with coins for them. Default: one of 1,000,000 satoshis between neighbours. */
  readonly channels?: readonly ChannelOrder[];
}

/** Several lnds with a chain and channels, for a test. */
export interface Network extends AsyncDisposable {
  /** A node by its name. Throws a TypeError for an unknown one. */
  node(name: string): Lnd;
  /** The height of the chain. */
  readonly height: number;
  /** Finds blocks, one by default. */
  mine(blocks?: number): void;
  /** Pays satoshis to a node or an address, and finds a block; resolves with the transaction's id. */
  fund(to: string, satoshis: number): Promise<string>;
  /** Opens a channel that can be used at once; resolves with its point. */
  openChannel(channel: ChannelOrder): Promise<string>;
  /** The next payment that any of the nodes sends fails, for a reason such as `FAILURE_REASON_NO_ROUTE`. */
  failNextPayment(reason?: Exclude<FailureReason, "FAILURE_REASON_NONE">): void;
  /** Stops time, and lets it run again. */
  pause(): void;
  resume(): void;
  /** Advances stopped time by milliseconds or by a duration such as `90s`. Rejects while time runs. */
  advance(duration: number | string): Promise<void>;
  stop(): Promise<void>;
}

const usualCapacity = 1_000_000;

/**
 * Starts lnds that share a regtest chain and a Lightning network, funds them and opens their channels. Rejects with an
 * Error that says what is wrong, and then nothing keeps running.
 */
export async function startNetwork(options: NetworkOptions = {}): Promise<Network> {
  checkOptions("startNetwork", options, networkOptionTable);
  const { nodes: names = ["alice", "bob"], seed, clock: time, flags = [], ...rest } = options;
  checkNames(names);
  const clock = createScaledClock(createRealClock());
  const lightning = await createChainNetwork(clock);
  const { ledger } = lightning;
  const nodes = new Map<string, Lnd>();
  const stop = async () => {
    await Promise.all([...nodes.values()].map((node) => node.stop()));
  };
  const lab = new LabNetwork(ledger, () =>
    [...nodes].map(([name, { rpcAddress, cert, macaroon }]) => ({
      name,
      adminMacaroon: macaroon,
      connect: () => createRpcClient(rpcAddress, { ca: Buffer.from(cert) }),
    })),
  );
  try {
    const started = names.map(async (name, index) => {
      const own = { ...rest, lightning, flags: [`--alias=${name}`, ...flags] };
      const seeded = seed === undefined ? own : { ...own, seed: seed + index };
      nodes.set(name, await startLndWith(seeded, clock));
    });
    // Those that started are stopped even when another one failed.
    const failed = (await Promise.allSettled(started)).find(({ status }) => status === "rejected");
    if (failed?.status === "rejected") throw failed.reason;
    await lab.openChannels(options.channels ?? between(names));
  } catch (error) {
    await stop();
    throw error;
  }
  if (time === "virtual") clock.setSpeed(0);
  const node = (name: string): Lnd => {
    const found = nodes.get(name);
    if (found === undefined)
      throw new TypeError(`there is no node ${name}, only ${names.join(", ")}`);
    return found;
  };
  return {
    node,
    get height() {
      return lab.height;
    },
    mine: (blocks) => {
      lab.mine(blocks);
    },
    fund: (to, satoshis) => lab.fund(to, satoshis),
    openChannel: async (channel) => {
      const { txid, index } = (await lab.openChannel(channel)).terms.point;
      return `${txid}:${index}`;
    },
    failNextPayment(reason = "FAILURE_REASON_NO_ROUTE") {
      let isOver = false;
      for (const one of nodes.values()) {
        one.decidePayments(() => {
          if (isOver) return undefined;
          isOver = true;
          return { failure: reason };
        });
      }
    },
    pause: () => clock.setSpeed(0),
    resume: () => clock.setSpeed(1),
    advance: async (duration) => clock.advance(durationMs(duration)),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** A channel from each node to the next one. */
function between(names: readonly string[]): readonly ChannelOrder[] {
  return names.flatMap((from, index) => {
    const to = names[index + 1];
    return to === undefined ? [] : [{ from, to, capacity: usualCapacity }];
  });
}

function checkNames(names: readonly string[]): void {
  if (names.length === 0) throw new TypeError("startNetwork: nodes is empty");
  const double = names.find((name, index) => names.indexOf(name) !== index);
  if (double !== undefined) throw new TypeError(`startNetwork: there are two nodes ${double}`);
}

/** The options of `startNetwork`. */
const networkOptionTable: OptionTable<NetworkOptions> = {
  ...nodeOptionTable,
  nodes: true,
  channels: { from: true, to: true, capacity: true, pushed: true },
};

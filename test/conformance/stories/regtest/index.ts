import { defineStory, type StoryDefinition } from "../play-story.ts";
import { Recorder } from "../recorder.ts";
import { foreignAddress, unknownHash } from "../values.ts";
import { BitcoindClient } from "./bitcoind-client.ts";
import { commandLine, setUpScript } from "./cli.ts";
import { agreed, brokenOff, forced } from "./lnd-closes.ts";
import { type OnChain, prepare } from "./lnd-steps.ts";
import * as lnd from "./lnd-wallet.ts";
import { emptyChain, mining, protocol } from "./rpc-chain.ts";
import { chainLimits, otherMethods, rawTransactions, relatives } from "./rpc-mempool.ts";
import { deposit, longChain, payments, refusals, wallets } from "./rpc-wallet.ts";

/** Defines a story that calls only bitcoind, and starts at height 0. */
function defineBitcoindStory(
  chapters: Readonly<Record<string, (bitcoind: BitcoindClient) => Promise<void>>>,
): StoryDefinition {
  return {
    flags: [],
    programs: "bitcoind",
    async play(network) {
      const recorder = new Recorder(network);
      recorder.name("unknown", unknownHash);
      recorder.nameText("outside", foreignAddress);
      for (const [name, chapter] of Object.entries(chapters)) {
        recorder.chapter = name;
        await chapter(new BitcoindClient(recorder));
      }
      return recorder.finish();
    },
  };
}

const onBitcoind = { flags: [], programs: "bitcoind and lnd", startHeight: 1 } as const;

/** The stories of bitcoind, and of lnd with bitcoind as its backend. */
export const regtestStories: Readonly<Record<string, StoryDefinition>> = {
  "bitcoind-rpc": defineBitcoindStory({
    protocol,
    empty_chain: emptyChain,
    mining,
    wallets,
    refusals,
    deposit,
    payments,
    raw: rawTransactions,
    relatives,
    limits: chainLimits,
    long_chain: longChain,
    other: otherMethods,
  }),
  "bitcoin-cli": defineBitcoindStory({ command_line: commandLine, set_up: setUpScript }),
  "regtest-wallet": defineStory<OnChain>({
    ...onBitcoind,
    chapters: {
      prepare,
      reward: lnd.reward,
      spending: lnd.spending,
      leases: lnd.leases,
      publishing: lnd.publishing,
      long_chain: lnd.longChain,
      replaced_deposit: lnd.replacedDeposit,
    },
  }),
  "regtest-closes": defineStory<OnChain>({
    ...onBitcoind,
    chapters: { prepare, agreed, broken_off: brokenOff, forced },
  }),
};

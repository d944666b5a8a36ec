import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { anyString, flag, repeatedFlag, toggle } from "../command-line/flag.ts";
import type { LabCommand } from "./lab-command.ts";

interface ChainReply {
  readonly height: number;
  readonly hash: string;
}

const describeTip = (json: ChainReply) => ({ json, text: `block ${json.height}, ${json.hash}` });

const mineFlags = {
  address: flag({
    placeholder: "ADDRESS",
    help: "Where block rewards go.",
    read: anyString,
  }),
  exclude: repeatedFlag({
    placeholder: "TXID",
    help: "Leave this transaction in the mempool.",
    read: anyString,
  }),
};

/** Implements `leaderlab mine`, which mines blocks on the lab's chain. */
export const mineCommand: LabCommand<typeof mineFlags> = {
  form: "[BLOCKS]",
  about: "Mines blocks, one by default.",
  flags: mineFlags,
  examples: ["", "6"],
  async run({ api, args, flags: { address, exclude } }) {
    const [count = "1", ...extraArgs] = args;
    if (!/^\d+$/.test(count) || extraArgs.length > 0) {
      throw new UsageError("expected a number of blocks, such as 6");
    }
    const reply = await api.post<ChainReply>("chain/mine", {
      blocks: Number(count),
      address,
      ...(exclude.length > 0 && { exclude }),
    });
    return describeTip(reply);
  },
};

const maxBitcoins = 21_000_000;
const satoshisPerUnit: { readonly [unit: string]: number } = { "": 1, sat: 1, btc: 100_000_000 };

const fundFlags = {
  unconfirmed: toggle("Leave the transaction in the mempool."),
};

/** Implements `leaderlab fund`, which sends coins to a node or an address. */
export const fundCommand: LabCommand<typeof fundFlags> = {
  form: "NODE|ADDRESS AMOUNT …",
  about: `Sends faucet coins to a node (lnd means the cluster) or address, and mines a block.

AMOUNT is in satoshis, or ends with btc: 100000, 0.5btc. Further pairs add outputs.`,
  flags: fundFlags,
  examples: ["alice 1btc", "lnd 250000"],
  async run({ api, args, flags }) {
    const [to, amount, ...extraArgs] = args;
    if (to === undefined || amount === undefined || extraArgs.length % 2 === 1) {
      throw new UsageError("expected a node and an amount for each output, such as alice 1btc");
    }
    const first = { to, satoshis: parseAmount(amount) };
    const outputs = extraArgs.flatMap((to, index) =>
      index % 2 === 0 ? [{ to, satoshis: parseAmount(extraArgs[index + 1] ?? "") }] : [],
    );
    const reply = await api.post<{ readonly txid: string }>("chain/fund", {
      ...first,
      ...(outputs.length > 0 && { outputs }),
      ...(flags.unconfirmed && { confirmed: false }),
    });
    const paid = [first, ...outputs].map(({ to, satoshis }) => `${to} got ${satoshis} satoshis`);
    return { json: reply, text: `${paid.join(", ")}: ${reply.txid}` };
  },
};

/** Implements `leaderlab replace-tx`. */
export const replaceTransactionCommand: LabCommand = {
  form: "TXID [bump|redirect]",
  about: `Replaces an unconfirmed transaction that fund or bitcoind's wallet sent.

bump, the default, pays the same outputs with a higher fee. redirect pays the sender instead.`,
  flags: {},
  examples: ["$TXID redirect"],
  async run({ api, args }) {
    const [txid, how = "bump", ...extraArgs] = args;
    if (txid === undefined || !["bump", "redirect"].includes(how) || extraArgs.length > 0) {
      throw new UsageError("expected a txid, and then bump or redirect");
    }
    const json = await api.post<{ readonly txid: string }>("chain/replace", { txid, how });
    return { json, text: `replaced by ${json.txid}` };
  },
};

/** Implements `leaderlab reorg`. */
export const reorgCommand: LabCommand = {
  form: "[DEPTH] [reconfirm|unconfirm|drop]",
  about: `Replaces the last DEPTH blocks, one by default, by a longer chain.

Their transactions confirm again (reconfirm, the default), return to the mempool (unconfirm), or are double-spent (drop).`,
  flags: {},
  examples: ["", "3 drop"],
  async run({ api, args }) {
    const hasDepth = /^\d+$/.test(args[0] ?? "");
    const [depth, outcome = "reconfirm", ...extraArgs] = hasDepth ? args : ["1", ...args];
    if (!["reconfirm", "unconfirm", "drop"].includes(outcome) || extraArgs.length > 0) {
      throw new UsageError("expected a number of blocks, and then reconfirm, unconfirm or drop");
    }
    return describeTip(await api.post("chain/reorg", { depth: Number(depth), outcome }));
  },
};

/** Implements `leaderlab set-fee-rate`. */
export const setFeeRateCommand: LabCommand = {
  form: "SAT_PER_VBYTE",
  about: "Sets the chain's fee estimate.",
  flags: {},
  examples: ["25"],
  async run({ api, args }) {
    const [rate = "", ...extraArgs] = args;
    if (!/^\d+$/.test(rate) || extraArgs.length > 0) {
      throw new UsageError("expected a fee rate in sat/vbyte, such as 25");
    }
    const json = await api.post("chain/fee-rate", { satPerVbyte: Number(rate) });
    return { json, text: `the fee rate is ${Number(rate)} sat/vbyte` };
  },
};

/**
 * Parses an amount into satoshis. It works on the digits, because floating point would lose
 * precision.
 */
export function parseAmount(text: string): number {
  const [, integerPart = "", fraction = "", unit = ""] =
    /^(\d+)(?:\.(\d{1,8}))?(btc|sat)?$/i.exec(text) ?? [];
  const scale = satoshisPerUnit[unit.toLowerCase()] ?? 1;
  const decimals = String(scale).length - 1;
  if (integerPart !== "" && fraction.length <= decimals) {
    const satoshis = Number(integerPart) * scale + Number(fraction.padEnd(decimals, "0") || "0");
    if (satoshis <= maxBitcoins * 100_000_000) return satoshis;
    throw new UsageError(`an amount is at most ${maxBitcoins}btc, not ${quoteInput(text)}`);
  }
  throw new UsageError(`expected an amount such as 100000 or 0.5btc, not ${quoteInput(text)}`);
}

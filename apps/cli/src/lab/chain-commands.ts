import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { anyString, flag, toggle } from "../command-line/flag.ts";
import type { LabCommand } from "./lab-command.ts";

interface ChainReply {
  readonly height: number;
  readonly hash: string;
}

const mineFlags = {
  address: flag({
    placeholder: "ADDRESS",
    help: "Where block rewards go.",
    read: anyString,
  }),
};

/** Implements `leaderlab mine`, which mines blocks on the lab's chain. */
export const mineCommand: LabCommand<typeof mineFlags> = {
  form: "[BLOCKS]",
  about: "Mines blocks, one by default.",
  flags: mineFlags,
  examples: ["", "6"],
  async run({ api, args, flags: { address } }) {
    const [count = "1", ...extraArgs] = args;
    if (!/^\d{1,4}$/.test(count) || extraArgs.length > 0) {
      throw new UsageError("expected a number of blocks, such as 6");
    }
    const reply = await api.post<ChainReply>("chain/mine", { blocks: Number(count), address });
    return { json: reply, text: `block ${reply.height}, ${reply.hash}` };
  },
};

const satoshisPerUnit: { readonly [unit: string]: number } = { "": 1, sat: 1, btc: 100_000_000 };

const fundFlags = {
  unconfirmed: toggle("Leave the transaction in the mempool."),
};

/** Implements `leaderlab fund`, which sends coins to a node or an address. */
export const fundCommand: LabCommand<typeof fundFlags> = {
  form: "NODE|ADDRESS AMOUNT",
  about: `Sends faucet coins to a node (lnd means the cluster) or address, and mines a block.

AMOUNT is in satoshis, or ends with btc: 100000, 0.5btc.`,
  flags: fundFlags,
  examples: ["alice 1btc", "lnd 250000"],
  async run({ api, args, flags }) {
    const [to, amount, ...extraArgs] = args;
    if (to === undefined || amount === undefined || extraArgs.length > 0) {
      throw new UsageError("expected a node and an amount, such as alice 1btc");
    }
    const satoshis = parseAmount(amount);
    const reply = await api.post<{ readonly txid: string }>("chain/fund", {
      to,
      satoshis,
      ...(flags.unconfirmed && { confirmed: false }),
    });
    return { json: reply, text: `${to} got ${satoshis} satoshis: ${reply.txid}` };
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
    if (!/^\d{1,5}$/.test(rate) || extraArgs.length > 0) {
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
    /^(\d{1,16})(?:\.(\d{1,8}))?(btc|sat)?$/i.exec(text) ?? [];
  const scale = satoshisPerUnit[unit.toLowerCase()] ?? 1;
  const decimals = String(scale).length - 1;
  if (integerPart !== "" && fraction.length <= decimals) {
    return Number(integerPart) * scale + Number(fraction.padEnd(decimals, "0") || "0");
  }
  throw new UsageError(`expected an amount such as 100000 or 0.5btc, not ${quoteInput(text)}`);
}

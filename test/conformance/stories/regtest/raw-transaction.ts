import { scriptToAddress } from "@leaderlab/ledger";
import { RawTx } from "@scure/btc-signer";
import { at, list, sha256 } from "../values.ts";
import type { BitcoindClient } from "./bitcoind-client.ts";

const opTrue = "51";
/** An output script that anyone can spend without a signature. */
export const openScript = `0020${sha256(opTrue)}`;

/** An output that pays to `openScript`. */
export interface OpenCoin {
  readonly txid: string;
  readonly index: number;
  /** The sequence number with which it is spent. By default, it signals replaceability. */
  readonly sequence?: number;
}

/** An output: its amount in satoshis, and optionally its script. The default script is `openScript`. */
export type RawOutput = number | readonly [number, string];

/** Returns a transaction in hex. */
export function spendOpenCoins(
  coins: readonly OpenCoin[],
  outputs: readonly RawOutput[],
  { version = 2, lockTime = 0, witness = [opTrue] } = {},
): string {
  const toBytes = (hex: string) => Buffer.from(hex, "hex");
  const raw = RawTx.encode({
    version,
    lockTime,
    segwitFlag: true,
    inputs: coins.map(({ txid, index, sequence = 0xfffffffd }) => ({
      txid: toBytes(txid),
      index,
      sequence,
      finalScriptSig: new Uint8Array(),
    })),
    outputs: outputs
      .map((output) => (typeof output === "number" ? ([output, openScript] as const) : output))
      .map(([amount, script]) => ({ amount: BigInt(amount), script: toBytes(script) })),
    witnesses: coins.map(() => witness.map(toBytes)),
  });
  return Buffer.from(raw).toString("hex");
}

/** Sends 1 BTC from the wallet to `openScript`, and returns the unconfirmed coin. */
export async function createOpenCoin(wallet: BitcoindClient): Promise<OpenCoin> {
  const txid = String(await wallet.ask("sendtoaddress", scriptToAddress(openScript), 1));
  const outputs = list(await wallet.ask("getrawtransaction", txid, 1), "vout");
  return {
    txid,
    index: outputs.findIndex((output) => at(output, "scriptPubKey.hex") === openScript),
  };
}

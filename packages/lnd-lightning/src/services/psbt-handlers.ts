import type { FundedPsbt } from "@leaderlab/ledger";
import { LndError, type NodeKeys, rethrowAs, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { type OnChain, onChain } from "../node/on-chain.ts";
import { type CoinChoice, hardened, outpointText, type Sending } from "../onchain/coins.ts";
import { planFunding } from "../onchain/plan-funding.ts";
import { readCoinChoice, readOutpoint, readOutputs, readPsbt } from "../onchain/read-spending.ts";
import { describeLease, isSame, lock, lockIdBytes, ownLockId } from "./lease-handlers.ts";
import { checkAccount } from "./lightning/chain-handlers.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";

type Choice = CoinChoice & Pick<Sending, "changeKind">;

/** Calls about partially signed transactions. */
export function psbtHandlers({ served }: LightningParts): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    FundPsbt(request) {
      const services = onChain(served(), "FundPsbt");
      const { coin_select, custom_lock_id, change_type, max_fee_ratio } = request;
      if (request.fees === undefined) throw new LndError("noPsbtFee");
      if (![0, lockIdBytes].includes(custom_lock_id.length)) throw new LndError("customLockId");
      checkAccount(request.account);
      const choice: Choice = {
        ...readCoinChoice(request, services.channelSettings),
        changeKind: change_type === "CHANGE_ADDRESS_TYPE_P2TR" ? "taproot" : "witness",
      };
      const id = custom_lock_id.toString("hex") || ownLockId;
      const seconds = Number(request.lock_expiration_seconds);
      return services.coins.exclusively(async () => {
        const { psbt, coins, changeIndex } =
          coin_select === undefined
            ? await fundFromWallet(services, readTemplate(request, services), choice)
            : await addCoins(services, coin_select, choice, max_fee_ratio);
        return {
          funded_psbt: psbt,
          change_output_index: changeIndex,
          locked_utxos: coins.map((coin) => describeLease(coin, lock(services, coin, id, seconds))),
        };
      });
    },
    async SignPsbt({ funded_psbt }) {
      const { ledger, coins, keys } = onChain(served(), "SignPsbt");
      const { spent } = wrapError("psbtUnreadable", () => readPsbt(funded_psbt, ledger));
      if (spent.includes(undefined))
        throw new LndError("inputWithoutUtxo", spent.indexOf(undefined));
      const coinOf = await coins.owned();
      const { psbt, signed } = wrapError("psbtUnsigned", () =>
        ledger.psbt.sign(funded_psbt, coinOf, (path, key) => secretAt(keys, path, key)),
      );
      return { signed_psbt: psbt, signed_inputs: signed };
    },
    async FinalizePsbt({ funded_psbt, account }) {
      const { ledger, coins } = onChain(served(), "FinalizePsbt");
      const { isFinal } = wrapError("psbtUnreadable", () => readPsbt(funded_psbt, ledger));
      if (isFinal) throw new LndError("psbtComplete");
      checkAccount(account);
      const coinOf = await coins.owned();
      const { psbt, transaction } = wrapError("psbtUnfinished", () =>
        ledger.psbt.finalize(ledger.psbt.sign(funded_psbt, coinOf).psbt),
      );
      return { signed_psbt: psbt, raw_final_tx: transaction.raw };
    },
  };
}

function readTemplate(
  { psbt, raw }: lnd.walletrpc.FundPsbtRequest,
  { ledger, network }: OnChain,
): Uint8Array {
  if (psbt !== undefined) return psbt;
  if (raw === undefined) throw new LndError("noPsbtTemplate");
  const parts = {
    inputs: raw.inputs.map(readOutpoint),
    outputs: readOutputs(raw.outputs, network),
  };
  return wrapError("psbtTemplate", () => ledger.psbt.create(parts));
}

/** Spends exactly the template's inputs, or chooses coins when it has none. */
async function fundFromWallet(
  services: OnChain,
  psbt: Uint8Array,
  choice: Choice,
): Promise<FundedPsbt> {
  const { inputs, outputs } = wrapError("psbtTemplate", () => readPsbt(psbt, services.ledger));
  if (inputs.length + outputs.length === 0) rethrowAs("psbtFunds")(new LndError("psbtEmpty"));
  const available = await services.coins.available(choice.minConfirmations);
  const missing = inputs.findIndex((input) => !available.some((coin) => isSame(coin, input)));
  if (missing >= 0) throw new LndError("psbtInput", missing);
  const sending = { ...choice, outputs, from: inputs, isAll: inputs.length > 0 };
  return fund(services, sending, { psbt, isSorted: true }).catch(
    rethrowAs(sending.isAll ? "psbtFunds" : "psbtWithoutCoins"),
  );
}

/** Keeps the template's inputs, which may be another wallet's, and adds coins for what they do not cover. */
async function addCoins(
  services: OnChain,
  template: lnd.walletrpc.PsbtCoinSelect,
  choice: Choice,
  maxFeeRatio: number,
): Promise<FundedPsbt> {
  const { ledger, coins } = services;
  const { psbt, existing_output_index: changeIndex, add } = template;
  const { inputs, outputs, spent } = wrapError("psbtTemplate", () => readPsbt(psbt, ledger));
  if (outputs.length === 0) throw new LndError("noTemplateOutputs");
  if (changeIndex === undefined && add === undefined) throw new LndError("noChangeOutput");
  if (changeIndex !== undefined && outputs[changeIndex] === undefined)
    throw new LndError("changeIndexRange", changeIndex);
  const available = await coins.available(choice.minConfirmations);
  const coinOf = await coins.owned();
  const given = inputs.map((input, at) => {
    if (available.some((coin) => isSame(coin, input)))
      throw new LndError("inputNotLocked", outpointText(input));
    const output = coinOf(input) ?? spent[at];
    if (output === undefined) throw new LndError("inputWeightUnknown");
    return output;
  });
  const sending = { ...choice, outputs, given, changeIndex };
  await planFunding(coins, sending, maxFeeRatio || undefined).catch(rethrowAs("psbtCoinSelection"));
  return fund(services, sending, { psbt, isSorted: false }).catch(rethrowAs("psbtCoinSelection"));
}

async function fund(
  { ledger, coins }: OnChain,
  sending: Sending,
  template: { readonly psbt: Uint8Array; readonly isSorted: boolean },
): Promise<FundedPsbt> {
  const rawOf = (txid: string) => ledger.chain.transaction(txid)?.raw;
  return ledger.psbt.fund(await coins.order(sending), {
    ...template,
    rawOf,
    coinOf: await coins.owned(),
  });
}

/** The private key at a BIP 32 path, if it belongs to the public one. */
function secretAt(
  keys: NodeKeys,
  path: readonly number[],
  publicKey: Uint8Array,
): Uint8Array | undefined {
  const [purpose = -1, coinType = -1, account = -1] = path.map((step) => step - hardened);
  const [branch, index = hardened] = path.slice(3);
  if (Math.min(purpose, coinType, account) < 0 || index >= hardened) return undefined;
  if (branch !== 0 && branch !== 1) return undefined;
  const place = [{ purpose, coinType, account }, branch, index] as const;
  return Buffer.from(publicKey).equals(keys.addressKey(...place))
    ? keys.spendKey(...place)
    : undefined;
}

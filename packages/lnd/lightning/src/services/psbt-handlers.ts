import type { FundedPsbt } from "@leaderlab/ledger";
import { LndError, type NodeKeys, rethrowAs, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { addressToScript } from "../chain/script.ts";
import { type OnChainServices, requireLedger } from "../node/on-chain.ts";
import { checkOutput } from "../onchain/check-output.ts";
import {
  type CoinSelectionOptions,
  formatOutpoint,
  hardened,
  type SpendParams,
} from "../onchain/coins.ts";
import { checkFunding } from "../onchain/plan-funding.ts";
import {
  readCoinSelection,
  readExactRate,
  readOutpoint,
  readOutputs,
  readPsbt,
} from "../onchain/read-spending.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import {
  describeLease,
  internalLockId,
  isSameOutpoint,
  leaseOutput,
  lockIdBytes,
} from "./lease-handlers.ts";
import { checkAccount } from "./lightning/chain-handlers.ts";

type FundingOptions = CoinSelectionOptions & Pick<SpendParams, "changeKind">;

/** Returns WalletKit's PSBT handlers. */
export function psbtHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    FundPsbt(request) {
      const services = requireLedger(getServices(), "FundPsbt");
      const { coin_select, custom_lock_id, change_type, max_fee_ratio } = request;
      if (![request.target_conf, request.sat_per_vbyte, request.sat_per_kw].some(Number))
        throw new LndError("noPsbtFee");
      if (![0, lockIdBytes].includes(custom_lock_id.length)) throw new LndError("customLockId");
      wrapError("psbtFunds", () => checkAccount(request.account));
      const selection: FundingOptions = {
        ...readCoinSelection(request, services),
        ...readExactRate(request),
        changeKind: change_type === "CHANGE_ADDRESS_TYPE_P2TR" ? "taproot" : "witness",
      };
      const id = custom_lock_id.toString("hex") || internalLockId;
      const seconds = Number(request.lock_expiration_seconds);
      return services.coins.withCoinSelectLock(async () => {
        const { psbt, coins, changeIndex } =
          coin_select === undefined
            ? await fundFromWallet(services, readTemplate(request, services), selection)
            : await addCoins(services, coin_select, selection, max_fee_ratio);
        return {
          funded_psbt: psbt,
          change_output_index: changeIndex,
          locked_utxos: coins.map((coin) =>
            describeLease(coin, leaseOutput(services, coin, id, seconds)),
          ),
        };
      });
    },
    async SignPsbt({ funded_psbt }) {
      const { ledger, coins, keys } = requireLedger(getServices(), "SignPsbt");
      const { spent } = wrapError("psbtUnreadable", () => readPsbt(funded_psbt, ledger));
      if (spent.includes(undefined))
        throw new LndError("inputWithoutUtxo", spent.indexOf(undefined));
      const findCoin = await coins.createCoinLookup();
      const { psbt, signed } = wrapError("psbtUnsigned", () =>
        ledger.psbt.sign(funded_psbt, findCoin, (path, key) => findPrivateKey(keys, path, key)),
      );
      return { signed_psbt: psbt, signed_inputs: signed };
    },
    async FinalizePsbt({ funded_psbt, account }) {
      const { ledger, coins } = requireLedger(getServices(), "FinalizePsbt");
      const { isFinal } = wrapError("psbtUnreadable", () => readPsbt(funded_psbt, ledger));
      if (isFinal) throw new LndError("psbtComplete");
      checkAccount(account);
      const findCoin = await coins.createCoinLookup();
      const { psbt, transaction } = wrapError("psbtUnfinished", () =>
        ledger.psbt.finalize(ledger.psbt.sign(funded_psbt, findCoin).psbt),
      );
      return { signed_psbt: psbt, raw_final_tx: transaction.raw };
    },
  };
}

function readTemplate(
  { psbt, raw }: lnd.walletrpc.FundPsbtRequest,
  { ledger, network }: OnChainServices,
): Uint8Array {
  if (psbt !== undefined) return psbt;
  if (raw === undefined) throw new LndError("noPsbtTemplate");
  for (const address of Object.keys(raw.outputs)) {
    try {
      addressToScript(address, network);
    } catch (error) {
      throw new LndError("psbtAddress", address, network.name, (error as Error).message);
    }
  }
  const template = {
    inputs: raw.inputs.map(readOutpoint),
    outputs: readOutputs(raw.outputs, network),
  };
  return wrapError("psbtTemplate", () => ledger.psbt.create(template));
}

/**
 * Funds a PSBT with exactly the inputs that it already has, or selects coins if it has no inputs.
 */
async function fundFromWallet(
  services: OnChainServices,
  psbt: Uint8Array,
  selection: FundingOptions,
): Promise<FundedPsbt> {
  const { inputs, outputs } = wrapError("psbtTemplate", () => readPsbt(psbt, services.ledger));
  if (inputs.length + outputs.length === 0) rethrowAs("psbtFunds")(new LndError("psbtEmpty"));
  const available = await services.coins.listAvailable(selection.minConfirmations);
  const missingIndex = inputs.findIndex(
    (input) => !available.some((coin) => isSameOutpoint(coin, input)),
  );
  if (missingIndex >= 0) throw new LndError("psbtInput", missingIndex);
  for (const output of outputs) wrapError("psbtFunds", () => checkOutput(output, services.ledger));
  const params = { ...selection, outputs, from: inputs, isAll: inputs.length > 0 };
  return fund(services, params, { psbt, isSorted: true }).catch(
    rethrowAs(params.isAll ? "psbtFunds" : "psbtWithoutCoins"),
  );
}

/**
 * Keeps the template's inputs, which may belong to another wallet, and adds coins to cover the
 * rest.
 */
async function addCoins(
  services: OnChainServices,
  template: lnd.walletrpc.PsbtCoinSelect,
  selection: FundingOptions,
  maxFeeRatio: number,
): Promise<FundedPsbt> {
  const { ledger, coins } = services;
  const { psbt, existing_output_index: changeIndex, add } = template;
  const { inputs, outputs, spent } = wrapError("psbtTemplate", () => readPsbt(psbt, ledger));
  if (outputs.length === 0) throw new LndError("noTemplateOutputs");
  if (changeIndex === undefined && add === undefined) throw new LndError("noChangeOutput");
  if (changeIndex !== undefined && outputs[changeIndex] === undefined)
    throw new LndError("changeIndexRange", changeIndex);
  const available = await coins.listAvailable(selection.minConfirmations);
  const findCoin = await coins.createCoinLookup();
  const prevOutputs = inputs.map((input, index) => {
    if (available.some((coin) => isSameOutpoint(coin, input)))
      throw new LndError("inputNotLocked", formatOutpoint(input));
    const output = findCoin(input) ?? spent[index];
    if (output === undefined) throw new LndError("inputWeightUnknown");
    return output;
  });
  const params = {
    ...selection,
    outputs,
    given: prevOutputs,
    changeIndex,
    estimator: "funding",
  } as const;
  await checkFunding(coins, params, maxFeeRatio || undefined).catch(rethrowAs("psbtCoinSelection"));
  return fund(services, params, { psbt, isSorted: false }).catch(rethrowAs("psbtCoinSelection"));
}

async function fund(
  { ledger, coins }: OnChainServices,
  params: SpendParams,
  template: { readonly psbt: Uint8Array; readonly isSorted: boolean },
): Promise<FundedPsbt> {
  const getRawTx = (txid: string) => ledger.chain.transaction(txid)?.raw;
  return ledger.psbt.fund(await coins.prepareSpend(params), {
    ...template,
    rawOf: getRawTx,
    coinOf: await coins.createCoinLookup(),
  });
}

/** Returns the private key at a BIP 32 path, if it matches the public key. */
function findPrivateKey(
  keys: NodeKeys,
  path: readonly number[],
  publicKey: Uint8Array,
): Uint8Array | undefined {
  const [purpose = -1, coinType = -1, account = -1] = path.map((step) => step - hardened);
  const [branch, index = hardened] = path.slice(3);
  if (Math.min(purpose, coinType, account) < 0 || index >= hardened) return undefined;
  if (branch !== 0 && branch !== 1) return undefined;
  const keyPath = [{ purpose, coinType, account }, branch, index] as const;
  return Buffer.from(publicKey).equals(keys.addressKey(...keyPath))
    ? keys.addressSecretKey(...keyPath)
    : undefined;
}

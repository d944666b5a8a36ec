import type { FundedPsbt } from "@leaderlab/ledger";
import { hasChange, LndError, type NodeKeys, rethrowAs, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { addressToScript } from "../chain/script.ts";
import { type OnChainServices, requireLedger } from "../node/on-chain.ts";
import {
  defaultAccountName,
  defaultAccounts,
  findAccounts,
  importedAccountName,
} from "../onchain/accounts.ts";
import { checkOutput } from "../onchain/check-output.ts";
import { formatOutpoint, hardened } from "../onchain/coins.ts";
import { checkFunding, getSelectionError } from "../onchain/plan-funding.ts";
import {
  readCoinSelection,
  readExactRate,
  readOutpoint,
  readOutputs,
  readPsbt,
} from "../onchain/read-spending.ts";
import type { CoinSelectionOptions, SpendParams } from "../onchain/spend-params.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import {
  describeLease,
  internalLockId,
  isSameOutpoint,
  leaseOutput,
  lockIdBytes,
  readLeaseTerm,
} from "./lease-handlers.ts";

type FundingOptions = CoinSelectionOptions & Pick<SpendParams, "changeKind">;

/** Returns WalletKit's PSBT handlers. */
export function psbtHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    FundPsbt(request) {
      const services = requireLedger(getServices(), "FundPsbt");
      const { coin_select, change_type, max_fee_ratio } = request;
      const { id, term } = readLease(request);
      if (![request.target_conf, request.sat_per_vbyte, request.sat_per_kw].some(Number))
        throw new LndError("noPsbtFee");
      const account = wrapError("psbtFunds", () => readNamedAccount(request, services));
      const selection: FundingOptions = {
        ...readCoinSelection(request, services),
        ...readExactRate(request),
        account,
        changeKind: change_type === "CHANGE_ADDRESS_TYPE_P2TR" ? "taproot" : "witness",
      };
      return services.coins.withCoinSelectLock(async () => {
        const { psbt, coins, changeIndex } =
          coin_select === undefined
            ? await fundFromWallet(services, readTemplate(request, services), selection)
            : await addCoins(services, coin_select, selection, max_fee_ratio);
        return {
          funded_psbt: psbt,
          change_output_index: changeIndex,
          locked_utxos: coins.map((coin) =>
            describeLease(services, coin, leaseOutput(services, coin, id, term)),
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
      const { ledger, coins, keys, addresses, release } = requireLedger(
        getServices(),
        "FinalizePsbt",
      );
      const { isFinal, inputs } = wrapError("psbtUnreadable", () => readPsbt(funded_psbt, ledger));
      if (isFinal) throw new LndError("psbtComplete");
      wrapError("psbtUnfinished", () => findAccounts(addresses.accounts, account));
      const findCoin = await coins.createCoinLookup();
      const findKey = (path: readonly number[], key: Uint8Array) =>
        hasChange(release, "finalizeWithPaths") ? findPrivateKey(keys, path, key) : undefined;
      const { psbt, signed } = wrapError("psbtUnfinished", () =>
        ledger.psbt.sign(funded_psbt, findCoin, findKey),
      );
      try {
        const final = ledger.psbt.finalize(psbt);
        return { signed_psbt: final.psbt, raw_final_tx: final.transaction.raw };
      } catch (error) {
        const index = inputs.findIndex((_input, index) => !signed.includes(index));
        return rethrowAs("psbtUnfinished")(
          index < 0 ? error : new LndError("psbtInputUnsigned", index),
        );
      }
    },
  };
}

/** Reads the id and the term of the inputs' leases. Throws an `LndError` if they are invalid. */
function readLease(request: lnd.walletrpc.FundPsbtRequest) {
  const { input_lease_no_expiry: noExpiry, input_release_after_spend_confs: confs } = request;
  const term = readLeaseTerm(request.lock_expiration_seconds, noExpiry, confs);
  if (![0, lockIdBytes].includes(request.custom_lock_id.length)) throw new LndError("customLockId");
  const id = request.custom_lock_id.toString("hex");
  if (term.spendConfirmations > 0) {
    const leases = noExpiry ? "no-expiry" : "confirmation-controlled";
    if (id === "") throw new LndError("lockIdRequired", leases);
    if (/^0+$/.test(id)) throw new LndError("zeroLockId", leases);
    if (id === internalLockId) throw new LndError("reservedCustomLockId", leases);
  }
  return { id: id || internalLockId, term };
}

/** Returns the account that pays, or undefined for the default ones. */
function readNamedAccount(request: lnd.walletrpc.FundPsbtRequest, { addresses }: OnChainServices) {
  if (["", defaultAccountName].includes(request.account)) return undefined;
  if (request.coin_select === undefined && request.change_type === "CHANGE_ADDRESS_TYPE_P2TR")
    throw new LndError("customAccountChange");
  // Watch-only coins cannot be signed for, so this account has none to select.
  if (request.account === importedAccountName)
    return { ...defaultAccounts.witness, name: importedAccountName };
  return findAccounts(addresses.accounts, request.account)[0];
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
  const available = await services.coins.listAvailable(
    selection.minConfirmations,
    selection.account?.name,
  );
  const missingIndex = inputs.findIndex(
    (input) => !available.some((coin) => isSameOutpoint(coin, input)),
  );
  if (missingIndex >= 0) throw new LndError("psbtInput", missingIndex);
  const points = inputs.map(formatOutpoint);
  const repeated = points.find((point, index) => points.indexOf(point) < index);
  if (repeated !== undefined) {
    const [first, last] = [points.indexOf(repeated), points.lastIndexOf(repeated)];
    rethrowAs("psbtFunds")(new LndError("psbtInputTwice", first, last, repeated));
  }
  for (const output of outputs) wrapError("psbtFunds", () => checkOutput(output, services.ledger));
  const params = { ...selection, outputs, from: inputs, isAll: inputs.length > 0 };
  return fund(services, params, { psbt, isSorted: true }).catch(
    rethrowAs(getSelectionError(services.release, params.isAll)),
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
  const available = await coins.listAvailable(selection.minConfirmations, selection.account?.name);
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
  await checkFunding(services, params, maxFeeRatio || undefined).catch(
    rethrowAs("psbtCoinSelection"),
  );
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

import {
  classifyScript,
  decodeDetails,
  hexToBytes,
  isPushOnly,
  type Ledger,
  pointText,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { maxMoney } from "../protocol/arguments.ts";
import { sumAmounts } from "../wallet/wallet.ts";

/** Mirrors: Bitcoin Core policy/policy.h. */
const limits = {
  weight: 400_000,
  minStrippedSize: 65,
  scriptSigSize: 1650,
  witnessScriptSize: 3600,
  witnessItems: 100,
  witnessItemSize: 80,
};

/**
 * Returns the reject reason of a transaction that no mempool takes, whatever it spends. Mirrors:
 * Bitcoin Core CheckTransaction and IsStandardTx.
 */
export function findMalformation(ledger: Ledger, transaction: Transaction): string | undefined {
  const { outputs, weight, raw } = transaction;
  const { version, inputs } = decodeDetails(transaction);
  const isDust = ({ amount, script }: TxOutput) =>
    !script.startsWith("6a") && amount < ledger.dustThreshold(script);
  const violations = {
    "bad-txns-vin-empty": inputs.length === 0,
    "bad-txns-vout-empty": outputs.length === 0,
    "bad-txns-vout-negative": outputs.some(({ amount }) => BigInt.asIntN(64, amount) < 0n),
    "bad-txns-vout-toolarge": outputs.some(({ amount }) => amount > maxMoney),
    "bad-txns-txouttotal-toolarge": sumAmounts(outputs) > maxMoney,
    "bad-txns-inputs-duplicate": new Set(inputs.map(pointText)).size < inputs.length,
    coinbase: inputs.length === 1 && transaction.inputs.length === 0,
    "bad-txns-prevout-null": transaction.inputs.length < inputs.length,
    version: version < 1 || version > 3,
    "tx-size": weight > limits.weight,
    "scriptsig-size": inputs.some(({ script }) => script.length / 2 > limits.scriptSigSize),
    "scriptsig-not-pushonly": inputs.some(({ script }) => !isPushOnly(hexToBytes(script))),
    scriptpubkey: outputs.some(({ script }) => classifyScript(script) === "nonstandard"),
    dust: outputs.some(isDust),
    "tx-size-small": (weight - raw.length) / 3 < limits.minStrippedSize,
  };
  return Object.entries(violations).find(([, isViolated]) => isViolated)?.[0];
}

/**
 * Returns the reject reason for inputs that are not relayed. Mirrors: Bitcoin Core
 * AreInputsStandard and IsWitnessStandard. Deviates: signature operations are not counted.
 */
export function findNonstandardInput(
  transaction: Transaction,
  spent: readonly TxOutput[],
): string | undefined {
  const types = spent.map(({ script }) => classifyScript(script));
  if (types.includes("nonstandard") || types.includes("witness_unknown"))
    return "bad-txns-nonstandard-inputs";
  const isOversized = (item: string) => item.length / 2 > limits.witnessItemSize;
  const hasBadWitness = decodeDetails(transaction).inputs.some(({ script, witness }, index) => {
    const last = witness.at(-1);
    if (last === undefined) return false;
    const type = types[index] === "scripthash" ? classifyScript(script.slice(2)) : types[index];
    if (type === "witness_v0_keyhash") return false;
    if (type === "witness_v1_taproot")
      return (
        witness.length > 1 && (last.startsWith("50") || witness.slice(0, -2).some(isOversized))
      );
    return (
      type !== "witness_v0_scripthash" ||
      last.length / 2 > limits.witnessScriptSize ||
      witness.length - 1 > limits.witnessItems ||
      witness.slice(0, -1).some(isOversized)
    );
  });
  return hasBadWitness ? "bad-witness-nonstandard" : undefined;
}

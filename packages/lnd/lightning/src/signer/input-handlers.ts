import type { Sighasher } from "@leaderlab/ledger/signing";
import { LndError } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type { signrpc } from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { ripemd160 } from "@noble/hashes/legacy.js";
import type { NodeServices } from "../node/node-services.ts";
import type { IssuedAddress } from "../onchain/addresses.ts";
import { withErrorContext } from "./in-context.ts";
import {
  addressPrivateKey,
  addTweak,
  findSecret,
  revocationSecret,
  signDer,
  signSchnorr,
  taprootSecret,
} from "./signing-keys.ts";

/** An input to sign, with its transaction. */
interface Input extends Omit<signrpc.SignDescriptor, "output"> {
  readonly tx: Sighasher;
  readonly spentOutputs: readonly signrpc.TxOut[];
  readonly value: bigint;
  /** The script of the output that the input spends, in hex. */
  readonly script: string;
}

const methodNames: Readonly<Record<signrpc.SignMethod, string>> = {
  SIGN_METHOD_WITNESS_V0: "witness_v0",
  SIGN_METHOD_TAPROOT_KEY_SPEND_BIP0086: "taproot_key_spend_bip86",
  SIGN_METHOD_TAPROOT_KEY_SPEND: "taproot_key_spend",
  SIGN_METHOD_TAPROOT_SCRIPT_SPEND: "taproot_script_spend",
};
/** Matches P2WPKH, P2WSH and P2SH scripts. */
const segwitScript = /^(0014.{40}|0020.{64}|a914.{40}87)$/;
const taprootScript = /^5120.{64}$/;
const taprootSighashTypes = [0, 1, 2, 3, 0x81, 0x82, 0x83];

/** Returns the Signer's handlers that sign transaction inputs. */
export function inputHandlers(getServices: () => NodeServices): Handlers<signrpc.SignerService> {
  return {
    async SignOutputRaw(request) {
      const raw_sigs: Uint8Array[] = [];
      for (const input of await readInputs(request)) {
        checkMethod(input);
        raw_sigs.push(signInput(input, await findSecret(getServices(), input.key_desc)));
      }
      return { raw_sigs };
    },
    async ComputeInputScript(request) {
      const { keys, addresses } = getServices();
      const issued = await addresses.issued();
      const input_scripts = (await readInputs(request)).map((input) => {
        const address = issued.find(({ script }) => script === input.script);
        if (address === undefined) throw new LndError("notWalletOutput");
        return spendAddress(input, address, addressPrivateKey(keys, address));
      });
      return { input_scripts };
    },
  };
}

async function readInputs(request: signrpc.SignReq): Promise<readonly Input[]> {
  const { raw_tx_bytes, sign_descs, prev_outputs: spentOutputs } = request;
  if (raw_tx_bytes.length === 0) throw new LndError("signNoTransaction");
  if (sign_descs.length === 0) throw new LndError("signNoDescriptors");
  const { sighasherOf } = await import("@leaderlab/ledger/signing");
  const tx = withErrorContext("unable to decode tx", () => sighasherOf(raw_tx_bytes));
  if (![0, tx.inputsLength].includes(spentOutputs.length)) throw new LndError("prevOutputCount");
  return sign_descs.map(({ output, ...descriptor }) => {
    const index = descriptor.input_index;
    if (output === null) throw new LndError("signNoOutput");
    if (index < 0 || index >= tx.inputsLength) {
      throw new LndError("inputIndexRange", index, tx.inputsLength);
    }
    const script = output.pk_script.toString("hex");
    return {
      ...descriptor,
      tx,
      spentOutputs,
      script,
      value: BigInt.asUintN(64, BigInt(output.value)),
    };
  });
}

function checkMethod({ sign_method: method, script }: Input): void {
  if (!(method in methodNames)) throw new LndError("unknownSignMethod", method);
  const expected = method === "SIGN_METHOD_WITNESS_V0" ? segwitScript : taprootScript;
  if (!expected.test(script)) throw new LndError("signMethodMismatch", methodNames[method], script);
}

/** Signs an input. The signature has no trailing sighash byte. */
function signInput(input: Input, base: Uint8Array): Uint8Array {
  const { witness_script: script, single_tweak, double_tweak, tap_tweak } = input;
  const deriveRevocationKey = () =>
    withErrorContext("invalid double_tweak", () => revocationSecret(base, double_tweak));
  const secret = addTweak(double_tweak.length > 0 ? deriveRevocationKey() : base, single_tweak);
  switch (input.sign_method) {
    case "SIGN_METHOD_WITNESS_V0":
      if (script.length === 0) throw new LndError("witnessScriptMissing", "segwit v0 sign");
      return signDer(secret, segwitDigest(input, script));
    case "SIGN_METHOD_TAPROOT_SCRIPT_SPEND":
      if (script.length === 0) throw new LndError("witnessScriptMissing", "taproot script spend");
      return signSchnorr(secret, taprootDigest(input, script));
    case "SIGN_METHOD_TAPROOT_KEY_SPEND":
      if (tap_tweak.length !== 32) throw new LndError("tapTweakMissing");
      break;
    default:
      if (tap_tweak.length > 0) throw new LndError("tapTweakGiven");
  }
  return signSchnorr(taprootSecret(secret, tap_tweak), taprootDigest(input));
}

function spendAddress(
  input: Input,
  { kind, publicKey }: IssuedAddress,
  secret: Uint8Array,
): signrpc.InputScriptInput {
  const appendSighashType = (signature: Uint8Array) =>
    Buffer.concat([signature, Buffer.of(input.sighash)]);
  if (kind === "taproot") {
    const signature = signSchnorr(taprootSecret(secret, Buffer.of()), taprootDigest(input));
    return { witness: [input.sighash === 0 ? signature : appendSighashType(signature)] };
  }
  const program = Buffer.of(0, 20, ...ripemd160(sha256(publicKey)));
  return {
    witness: [appendSighashType(signDer(secret, segwitDigest(input, program))), publicKey],
    ...(kind === "nested" && { sig_script: Buffer.of(program.length, ...program) }),
  };
}

function segwitDigest({ tx, input_index, sighash, value }: Input, script: Buffer): Uint8Array {
  // BIP 143 signs a P2WPKH program as the P2PKH script of the same hash.
  const code = script.toString("hex").replace(/^0014(.{40})$/, (_, hash) => `76a914${hash}88ac`);
  return tx.preimageWitnessV0(input_index, Buffer.from(code, "hex"), sighash, value);
}

function taprootDigest(
  { tx, input_index, sighash, spentOutputs }: Input,
  leaf?: Buffer,
): Uint8Array {
  if (spentOutputs.length === 0) throw new LndError("prevOutputsMissing");
  if (!taprootSighashTypes.includes(sighash)) throw new LndError("taprootSighashType", sighash);
  const scripts = spentOutputs.map(({ pk_script }) => pk_script);
  const values = spentOutputs.map(({ value }) => BigInt(value));
  return withErrorContext("error signing taproot output", () =>
    tx.preimageWitnessV1(input_index, scripts, sighash, values, undefined, leaf),
  );
}

import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { ripemd160 } from "@noble/hashes/legacy.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { p2wpkh, Script } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import type { Unlock } from "../chain/sign-inputs.ts";
import type { Channel, Htlc } from "./channel.ts";
import { commitmentFormats } from "./channel-terms.ts";

/** An output script, and a way to spend it. */
export interface Lock {
  readonly script: string;
  readonly unlock: Unlock;
}

type Opcodes = Parameters<typeof Script.encode>[0];

interface KeyPair {
  readonly secret: Uint8Array;
  readonly key: Uint8Array;
}

/**
 * Builds the output scripts of one side's commitment transaction. Mirrors: BOLT 3.
 *
 * Deviates: keys do not change between commitments, and the outputs of a taproot channel are spent
 * by key path.
 */
export class CommitmentScripts {
  readonly #channel: Channel;
  readonly #holder: string;
  readonly #local: KeyPair;
  readonly #remote: KeyPair;
  readonly #revocation: KeyPair;

  /** `holder` is the side that can broadcast the commitment. */
  constructor(channel: Channel, holder: string) {
    const derive = (purpose: string): KeyPair => {
      const secret = sha256(utf8ToBytes(`commitment ${channel.terms.pendingId} ${purpose}`));
      return { secret, key: secp256k1.getPublicKey(secret, true) };
    };
    this.#channel = channel;
    this.#holder = holder;
    this.#local = derive(holder);
    this.#remote = derive(channel.peerOf(holder));
    this.#revocation = derive(`${holder} revocation`);
  }

  /** The holder's CSV-delayed output, which is also the output of second-level transactions. */
  toLocal(): Lock {
    const { delay } = this.#channel.limitsOf(this.#holder);
    const delayed: Opcodes = [delay, "CHECKSEQUENCEVERIFY", "DROP", this.#local.key];
    const script: Opcodes = ["IF", this.#revocation.key, "ELSE", ...delayed, "ENDIF", "CHECKSIG"];
    return this.#lock(script, [this.#local], [""]);
  }

  toRemote(): Lock {
    const { key, secret } = this.#remote;
    if (this.#channel.anchor > 0n) {
      return this.#lock([key, "CHECKSIGVERIFY", 1, "CHECKSEQUENCEVERIFY"], [this.#remote], []);
    }
    const unlock = { secrets: [bytesToHex(secret)], items: [bytesToHex(key)] };
    return { script: bytesToHex(p2wpkh(key).script), unlock };
  }

  anchor(side: string): Lock {
    const pair = side === this.#holder ? this.#local : this.#remote;
    const anyoneLater: Opcodes = ["IFDUP", "NOTIF", 16, "CHECKSEQUENCEVERIFY", "ENDIF"];
    return this.#lock([pair.key, "CHECKSIG", ...anyoneLater], [pair], []);
  }

  /** An HTLC output, as spent by its receiver with `preimage`, or else by its offerer. */
  htlc({ from, hash, expiry }: Htlc, preimage?: string): Lock {
    const isOffered = from === this.#holder;
    const checkHash: Opcodes = ["HASH160", ripemd160(hexToBytes(hash)), "EQUALVERIFY"];
    const multisig: Opcodes = [2, "SWAP", this.#local.key, 2, "CHECKMULTISIG"];
    const afterExpiry: Opcodes = ["DROP", expiry, "CHECKLOCKTIMEVERIFY", "DROP", "CHECKSIG"];
    const branches: Opcodes = isOffered
      ? ["NOTIF", "DROP", ...multisig, "ELSE", ...checkHash, "CHECKSIG"]
      : ["IF", ...checkHash, ...multisig, "ELSE", ...afterExpiry];
    const oneBlock: Opcodes = this.#channel.anchor > 0n ? [1, "CHECKSEQUENCEVERIFY", "DROP"] : [];
    const revoked: Opcodes = ["DUP", "HASH160", ripemd160(sha256(this.#revocation.key)), "EQUAL"];
    const hasPreimage: Opcodes = [this.#remote.key, "SWAP", "SIZE", 32, "EQUAL"];
    const unrevoked: Opcodes = [...hasPreimage, ...branches, "ENDIF", ...oneBlock];
    const isSecondLevel = isOffered === (preimage === undefined);
    return this.#lock(
      [...revoked, "IF", "CHECKSIG", "ELSE", ...unrevoked, "ENDIF"],
      isSecondLevel ? [this.#remote, this.#local] : [this.#remote],
      [preimage ?? ""],
    );
  }

  #lock(opcodes: Opcodes, signers: readonly KeyPair[], items: readonly string[]): Lock {
    const witnessScript = Script.encode(opcodes);
    if (commitmentFormats[this.#channel.commitment].isTaproot) {
      const secret = sha256(new Uint8Array([...this.#revocation.secret, ...witnessScript]));
      const script = `5120${bytesToHex(schnorr.getPublicKey(secret))}`;
      return { script, unlock: { secrets: [bytesToHex(secret)], items: [] } };
    }
    const secrets = signers.map(({ secret }) => bytesToHex(secret));
    return {
      script: `0020${bytesToHex(sha256(witnessScript))}`,
      unlock: { secrets, items: [...items, bytesToHex(witnessScript)] },
    };
  }
}

import { createCipheriv, createHmac } from "node:crypto";
import { getPhantomKey } from "@leaderlab/lnd-lightning";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { secp256k1 } from "@noble/curves/secp256k1.js";

/** BOLT 4's `incorrect_or_unknown_payment_details`. */
const failureCode = 0x400f;
const failureBytes = 14;
const paddedBytes = 256;

/**
 * Returns the error with which the phantom behind `payeeKey` rejects an HTLC, encrypted for its payer
 * as BOLT 4 describes. The errors that lnd's interceptor creates by itself would blame the route.
 */
export function encryptRejection(
  { onion_blob, outgoing_amount_msat }: lnd.routerrpc.ForwardHtlcInterceptRequest,
  payeeKey: string,
  height: number,
): Buffer {
  const ephemeralKey = onion_blob.subarray(1, 34);
  const point = secp256k1.getSharedSecret(getPhantomKey(payeeKey), ephemeralKey, true);
  const secret = sha256(point);
  const deriveKey = (type: string) => createHmac("sha256", type).update(secret).digest();
  const payload = Buffer.alloc(2 + paddedBytes + 2);
  payload.writeUInt16BE(failureBytes, 0);
  payload.writeUInt16BE(failureCode, 2);
  payload.writeBigUInt64BE(BigInt(outgoing_amount_msat), 4);
  payload.writeUInt32BE(height, 12);
  payload.writeUInt16BE(paddedBytes - failureBytes, 2 + failureBytes);
  const hmac = createHmac("sha256", deriveKey("um")).update(payload).digest();
  const cipher = createCipheriv("chacha20", deriveKey("ammag"), Buffer.alloc(16));
  return cipher.update(Buffer.concat([hmac, payload]));
}

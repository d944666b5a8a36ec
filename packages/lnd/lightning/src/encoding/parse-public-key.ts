import { LndError } from "@leaderlab/lnd-node";
import { secp256k1 } from "@noble/curves/secp256k1.js";

const prime = secp256k1.Point.CURVE().p;

/**
 * Parses a public key of 33 or 65 bytes and returns its compressed form. Throws an `LndError` if it
 * is invalid. Mirrors: dcrd secp256k1.ParsePubKey.
 */
export function parsePublicKey(bytes: Buffer): Buffer {
  if (bytes.length === 33) return parseCompressed(bytes);
  if (bytes.length === 65) return parseUncompressed(bytes);
  throw new LndError("publicKeyLength", bytes.length);
}

function parseCompressed(bytes: Buffer): Buffer {
  const format = bytes[0] ?? 0;
  if (format !== 2 && format !== 3) throw unsupportedFormatError(format);
  checkSize(bytes.subarray(1), "x");
  if (!secp256k1.utils.isValidPublicKey(bytes, true)) {
    const x = bytes.toString("hex", 1);
    throw new LndError("publicKeyInvalid", `x coordinate ${x} is not on the secp256k1 curve`);
  }
  return bytes;
}

/**
 * Parses an uncompressed key, or a hybrid key (formats 6 and 7), which also encodes the parity of
 * y.
 */
function parseUncompressed(bytes: Buffer): Buffer {
  const format = bytes[0] ?? 0;
  if (format !== 4 && format !== 6 && format !== 7) throw unsupportedFormatError(format);
  const [x, y] = [bytes.subarray(1, 33), bytes.subarray(33)];
  checkSize(x, "x");
  checkSize(y, "y");
  const isOdd = ((y[31] ?? 0) & 1) === 1;
  const claimsOdd = format === 7;
  if (format !== 4 && isOdd !== claimsOdd) {
    const text = `y oddness does not match specified value of ${claimsOdd}`;
    throw new LndError("publicKeyInvalid", text);
  }
  const uncompressed = Buffer.concat([Buffer.from([4]), x, y]);
  if (!secp256k1.utils.isValidPublicKey(uncompressed, false)) {
    const point = `[${x.toString("hex")},${y.toString("hex")}]`;
    throw new LndError("publicKeyInvalid", `${point} not on secp256k1 curve`);
  }
  return Buffer.concat([Buffer.from([isOdd ? 3 : 2]), x]);
}

function checkSize(coordinate: Buffer, name: "x" | "y"): void {
  if (BigInt(`0x${coordinate.toString("hex")}`) < prime) return;
  throw new LndError("publicKeyInvalid", `${name} >= field prime`);
}

function unsupportedFormatError(format: number): LndError {
  return new LndError("publicKeyInvalid", `unsupported format: ${format.toString(16)}`);
}

import { GoValueError, parseGoHex } from "@leaderlab/golang";
import { LndError } from "../errors/index.ts";

/** Decodes a hex string. Throws an `LndError` with Go's message if it is invalid. */
export function readHex(hex: string): Buffer {
  try {
    return parseGoHex(hex);
  } catch (error) {
    throw error instanceof GoValueError ? new LndError("refusedValue", error.message) : error;
  }
}

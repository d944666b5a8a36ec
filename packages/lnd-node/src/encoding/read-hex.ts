import { GoValueError, parseGoHex } from "@leaderlab/golang";
import { LndError } from "../errors/index.ts";

/** Decodes hexadecimal digits. Throws LndError with Go's text. */
export function readHex(hex: string): Buffer {
  try {
    return parseGoHex(hex);
  } catch (error) {
    throw error instanceof GoValueError ? new LndError("refusedValue", error.message) : error;
  }
}

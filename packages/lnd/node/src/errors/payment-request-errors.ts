import { goError } from "./error-definition.ts";

/**
 * lnd's errors about invalid payment requests. From v0.21.1's source, unless marked as observed.
 */
export const paymentRequestErrors = {
  /** This and the next two were observed. */
  bech32Length: goError((length: number) => `invalid bech32 string length ${length}`),
  bech32MixedCase: goError("string not all lowercase or all uppercase"),
  bech32Separator: goError((_at: number) => "invalid index of 1"),
  bech32Character: goError((character: string) => `invalid character in string: '${character}'`),
  bech32Charset: goError(
    (code: number) =>
      `failed converting data to bytes: invalid character not part of charset: ${code}`,
  ),
  /** Observed. */
  bech32Checksum: goError(
    (expected: string, given: string) => `checksum failed. Expected ${expected}, got ${given}.`,
  ),
  bech32Padding: goError("invalid incomplete group"),
  bech32Number: goError((length: number) => `cannot parse data of length ${length} as uint64`),

  requestTooLarge: goError("invoice is too large"),
  requestPrefixTooShort: goError("hrp too short"),
  /** This and the next were observed. */
  requestPrefix: goError('prefix should be "ln"'),
  requestNetwork: goError(
    (network: string) => `invoice not for current active network '${network}'`,
  ),
  shortRequest: goError("short invoice"),
  shortRequestData: goError((length: number) => `data too short: ${length}`),
  brokenTaggedField: goError("last tagged field is broken"),
  invalidFieldLength: goError("invalid field length"),
  requestSignature: goError("invalid invoice signature"),
  requestHighS: goError("invoice signature is not in low-S form"),
  ambiguousRequest: goError("ambiguous invoice signature boundary"),
  duplicateHash: goError("invoice contains multiple payment hashes"),
  twoPaymentAddrs: goError("invoice contains multiple payment addresses"),
  fixedFieldLength: goError(
    (words: number, expected: number) =>
      `invalid data length for fixed length field: got ${words} groups, expected ${expected}`,
  ),
  descriptionCharacter: goError(
    (character: string) => `description contains a disallowed Unicode character ${character}`,
  ),
  requestWithoutHash: goError("no payment hash found"),
  requestDescribedTwice: goError("both description and description hash set"),
  requestNotDescribed: goError("neither description nor description hash set"),
  descriptionNotText: goError("description is not valid UTF-8"),
  emptyFallback: goError("empty fallback address field"),
  fallbackProgramLength: goError((length: number) => `unknown witness program length ${length}`),
  fallbackTaprootLength: goError("witness program must be 32 bytes for p2tr"),
  fallbackHashLength: goError((name: string) => `${name} must be 20 bytes`),
  hopHintLength: goError("length is not a multiple of hop hint length"),
  emptyRouteHint: goError("route hint field contains no hop data"),
  /** This and the next two were observed. */
  publicKeyLength: goError((length: number) => `malformed public key: invalid length: ${length}`),
  publicKeyInvalid: goError((reason: string) => `invalid public key: ${reason}`),
  fieldTooLong: goError((words: number) => `data length too big to fit within 10 bits: ${words}`),

  unknownMultiplier: goError((unit: string) => `unknown multiplier ${unit}`),
  emptyAmount: goError("number must be non-empty"),
  amountBelowPico: goError("minimum amount is 10p"),
  amountNotInMsat: goError((pico: bigint) => `amount ${pico} pBTC not expressible in msat`),
} as const;

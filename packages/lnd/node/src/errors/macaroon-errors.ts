import { goError } from "./error-definition.ts";

/**
 * lnd's errors about macaroons. The first five were observed on master and on v0.20.1. The others
 * were observed on v0.20.1, by sending modified macaroons.
 */
export const macaroonErrors = {
  expectedOneMacaroon: goError((count: number) => `expected 1 macaroon, got ${count}`),
  /**
   * Passes on the message of one of lnd's libraries, such as `encoding/hex: odd length hex string`.
   */
  refusedValue: goError((reason: string) => reason),
  unmarshalV2: goError((reason: string) => `unmarshal v2: ${reason}`),
  signatureMismatch: goError("verification failed: signature mismatch after caveat verification"),
  permissionDenied: goError("permission denied"),

  emptyMacaroon: goError("empty macaroon data"),
  unknownMacaroonFormat: goError("cannot determine data format of binary-encoded macaroon"),
  unknownMacaroonVersion: goError("unknown macaroon version: v1"),
  unmarshalV1: goError((reason: string) => `unmarshal v1: ${reason}`),
  invalidMacaroonId: goError("invalid ID"),
  invalidMacaroonIdBytes: goError(
    "cannot retrieve macaroon: cannot unmarshal macaroon id: proto: cannot parse invalid " +
      "wire-format data",
  ),
  invalidMacaroonIdText: goError(
    "cannot retrieve macaroon: cannot unmarshal macaroon id: string field contains invalid UTF-8",
  ),
  noOperations: goError("cannot retrieve macaroon: no operations found in macaroon"),
  unknownRootKey: goError(
    (id: string) =>
      `cannot retrieve macaroon: cannot get macaroon: root key with id ${id} doesn't exist`,
  ),
  /** The root key is unavailable. The reason is one of `macaroonReasons`, or a database error. */
  noRootKey: goError(
    (reason: string) => `cannot retrieve macaroon: cannot get macaroon: ${reason}`,
  ),
  noDischarge: goError(
    (caveatIdHex: string) =>
      `verification failed: cannot find discharge macaroon for caveat ${caveatIdHex}`,
  ),
  unservedMethod: goError((path: string) => `${path}: unknown permissions required for method`),
  /**
   * From v0.20.1's source: a call arrived after the unlock but before the macaroon service started.
   */
  serviceNotReady: goError("unable to determine macaroon permissions"),
  /** A caveat is unsatisfied or invalid. The reason is one of `macaroonReasons`. */
  caveatNotSatisfied: goError(
    (quoted: string, reason: string) => `caveat ${quoted} not satisfied: ${reason}`,
  ),
  unparsableCaveat: goError(
    (quoted: string, reason: string) => `cannot parse caveat ${quoted}: ${reason}`,
  ),
} as const;

/** The `reason` arguments of the errors above, grouped by error. */
export const macaroonReasons = {
  // noRootKey. Observed on master, on a leader that was stopping and on a leader that was
  // partitioned from etcd.
  storeLocked: "macaroon store is locked",
  bucketNotFound: "root key bucket not found",

  // unmarshalV2
  sectionTooLong: "section extends past end of buffer",
  fieldTooLong: "field data extends past end of buffer",
  varintTooLong: "varint value extends past end of buffer",
  varintTooLarge: "varint value out of range",
  fieldsOutOfOrder: "fields out of order",
  invalidHeader: "invalid macaroon header",
  noCaveatId: "no identifier in caveat",
  caveatLocation: "location not allowed in first party caveat",
  caveatExtraFields: "extra fields found in caveat",
  caveatInvalidField: "invalid field found in caveat",
  noSignature: "unexpected field found instead of signature",
  signatureLength: "signature has unexpected length",

  // unmarshalV1
  packetTooShort: "packet too short",
  packetSize: "cannot parse size",
  packetTooBig: "packet size too big",
  packetTooSmall: "packet size too small",

  // caveatNotSatisfied and unparsableCaveat
  emptyCaveat: "empty caveat",
  spacedCaveat: "caveat starts with space character",
  unknownCaveat: "caveat not recognized",
  errorCaveat: "bad caveat",
  expired: "macaroon has expired",
  otherIp: "macaroon locked to different IP address",
  otherIpRange: "macaroon locked to different IP range",
  invalidIpRange: (range: string) =>
    `unable to parse macaroon IP range: invalid CIDR address: ${range}`,
  emptyCustomCaveat: "expected custom caveat, got empty string",
  spacedCustomCaveat: "unexpected white space found in caveat condition",
  noMiddleware: (name: string) =>
    `cannot accept macaroon with custom caveat '${name}', no middleware registered to handle it`,
  invalidTime: (quoted: string, quotedRest: string, quotedPart: string) =>
    `parsing time ${quoted} as "2006-01-02T15:04:05.999999999Z07:00": cannot parse ` +
    `${quotedRest} as ${quotedPart}`,
  timeOutOfRange: (quoted: string, part: string) => `parsing time ${quoted}: ${part} out of range`,
  timeExtraText: (quoted: string, quotedRest: string) =>
    `parsing time ${quoted}: extra text: ${quotedRest}`,
} as const;

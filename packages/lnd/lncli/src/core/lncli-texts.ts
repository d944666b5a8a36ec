/**
 * lncli's error messages, which probes and scripts match on. They were observed on v0.20.1 unless a
 * comment says otherwise. Messages from Go's standard library are in @leaderlab/golang.
 */
export const lncliTexts = {
  // Command-line errors from urfave/cli.
  invalidVariable: (value: string, name: string, reason: string) =>
    `could not parse ${value} as int value for flag ${name}: ${reason}`,
  twoForms: (name: string, other: string) =>
    `Cannot use two forms of the same flag: ${name} ${other}`,
  noHelpTopic: (name: string) => `No help topic for '${name}'`,

  // Global options.
  globalOptions: (reason: string) => `could not load global options: ${reason}`,
  unknownNetwork: (name: string) => `unknown network: ${name}`,
  unreadableCertificate: (reason: string) => `could not load TLS cert file: ${reason}`,
  invalidCertificate: "could not create cert pool: credentials: failed to append certificate",
  invalidMetadata: 'invalid format for metadata flag; expected "key:value"',
  unreadableMacaroon: (reason: string) =>
    `unable to read macaroon path (check the network setting!): ${reason}`,
  undecodableMacaroon: (reason: string) => `unable to decode macaroon: ${reason}`,
  macaroonNotInJar: (name: string) => `macaroon with name '${name}' not found in profile`,
  invalidMacaroonIp: "incorrect macaroon IP-lock address",

  // Calls.
  status: (code: string, message: string) => `rpc error: code = ${code} desc = ${message}`,
  emptyMetadataKey: "there is an empty key in the header",
  invalidMetadataKey: (quotedKey: string) =>
    `header key ${quotedKey} contains illegal characters not in [0-9a-z-_.]`,
  invalidMetadataValue: (quotedKey: string) =>
    `header key ${quotedKey} contains value with non-printable ASCII characters`,
  connectionError: (quotedReason: string) => `connection error: desc = ${quotedReason}`,
  dialing: (reason: string) => `transport: Error while dialing: ${reason}`,
  handshake: (reason: string) => `transport: authentication handshake failed: ${reason}`,
  unverifiedCertificate: "tls: failed to verify certificate: ",
  unknownAuthority: "x509: certificate signed by unknown authority",
  /**
   * Reported when a trusted certificate has the right name but a different key, usually because it
   * belongs to another node.
   */
  otherAuthority: (quotedReason: string, quotedName: string) =>
    `x509: certificate signed by unknown authority (possibly because of ${quotedReason} while trying to verify ` +
    `candidate authority certificate ${quotedName})`,
  ecdsaMismatch: "x509: ECDSA verification failure",
  notTls: "tls: first record does not look like a TLS handshake",
  noHttp2:
    "error reading server preface: http2: failed reading the frame payload: http2: frame too large, note that the " +
    "frame header looked like an HTTP/1.1 header",
  /** Reported when --insecure is used on a TLS port. */
  plaintextOnTlsPort: "error reading server preface: http2: frame too large",
  connectionLost: "error reading from server: EOF",
  canceled: "context canceled",
  walletEncrypted:
    "wallet is encrypted - please unlock using 'lncli unlock', or set password using 'lncli create' if this is the " +
    "first time starting lnd",
  alreadyUnlocked: "wallet is already unlocked",

  // Peers. Taken from lnd's source.
  peerAddress: "target address expected in format: pubkey@host:port",

  // Interactive prompts.
  endOfInput: "EOF",
  noTerminal: "inappropriate ioctl for device",
  passwordTooShort: "password must have at least 8 characters",
  passwordMismatch: "Passwords don't match, please try again",
  newPasswordMismatch: "passwords don't match",
  saveToWithoutStateless: "cannot set save_to parameter without stateless_init",
  wrongSeedLength: (words: number) =>
    `wrong cipher seed mnemonic length: got ${words} words, expecting 24 words`,
  invalidRecoveryWindow: (reason: string) => `Unable to parse recovery window: ${reason}`,
  invalidBirthday: (reason: string) => `Unable to parse birthday timestamp: ${reason}`,
  invalidRootKey: (reason: string) => `unable to parse macaroon root key: ${reason}`,
  rootKeyLength: (bytes: number) => `macaroon root key must be exactly 32 bytes, got ${bytes}`,
  noSeed: "unable to generate seed",
  noVersion: "unable fetch version from lnd",

  // `unlock` since lnd 0.21. Taken from the tests on lnd's master.
  notInitialized: "wallet is not initialized - please run 'lncli create'",
  shutDownEarly: "lnd shut down before reaching expected wallet state",

  // Command arguments. Taken from lnd 0.21's source and compared with its lncli.
  missing: (what: string) => `${what} argument missing`,
  required: (what: string) => `${what} argument required`,
  undecodableOfferHash: (reason: string) => `decode offer_hash: ${reason}`,
  twoExpiries: "use either --expiry or --absolute_expiry, not both",
  expiryNotPositive: "--expiry must be positive",
  pathsWithNodeId: "the blinded path flags cannot be used with --public_node_id",
  undecodableAmount: (reason: string) => `unable to decode amt argument: ${reason}`,
  unparsablePreimage: (reason: string) => `unable to parse preimage: ${reason}`,
  unparsableHash: (reason: string) => `unable to parse hash: ${reason}`,
  unparsableDescriptionHash: (reason: string) => `unable to parse description_hash: ${reason}`,
  undecodableRhash: (reason: string) => `unable to decode rhash argument: ${reason}`,
  hintsAndBlindedPaths: "cannot include both route hints and blinded paths in the same invoice",
  unparsableBlindedPaths: (reason: string) => `could not parse blinded path config: ${reason}`,
  blindedOptionsWithoutBlind: "blinded path options are only used if the `--blind` options is set",
  invalidPeer: (reason: string) => `invalid --peer pubkey: ${reason}`,
  vertexLength: (digits: number) => `invalid vertex string length of ${digits}, want 66`,
  invalidAddressType: (type: string) =>
    `invalid address type ${type}, support address type are: p2wkh, np2wkh, and p2tr`,

  // Payments.
  bothFeeLimits: "either fee_limit or fee_limit_percent can be set, but not both",
  notConfirmed: "payment not confirmed",
  paymentAddrLength: (bytes: number) =>
    `payment addr must be exactly 32 bytes, is instead ${bytes}`,
  destinationMissing: "destination txid argument missing",
  destinationLength: (bytes: number) =>
    `dest node pubkey must be exactly 33 bytes, is instead: ${bytes}`,
  undecodablePaymentAmount: (reason: string) => `unable to decode payment amount: ${reason}`,
  keysendAndAmp: "either keysend or amp may be set, but not both",
  keysendWithHash: "cannot set payment hash when using keysend",
  paymentHashMissing: "payment hash argument missing",
  paymentHashLength: (bytes: number) =>
    `payment hash must be exactly 32 bytes, is instead ${bytes}`,
  undecodableChannels: (reason: string) => `unable to decode outgoing_chan_ids: ${reason}`,
  timeoutNotPositive: "payment timeout must be greater than zero",
  bothShardSizes: "only --max_split_size_msat or --max_split_size_sat should be set, but not both",
  tooManyEqualSigns: "invalid data format: multiple equal signs in record",
  invalidData: (reason: string) => `invalid data format: ${reason}`,
  invalidRouteHints: (reason: string) => `error unmarshaling route_hints json: ${reason}`,
  routeHintsNotArray: (kind: string) =>
    `json: cannot unmarshal ${kind} into Go value of type []*lnrpc.RouteHint`,

  // Macaroons.
  unparsablePermission: (text: string) => `unable to parse permission tuple: ${text}`,
  emptyEntity: (text: string) => `invalid permission [${text}]. entity cannot be empty`,
  emptyAction: (text: string) => `invalid permission [${text}]. action cannot be empty`,
  bakingFailed: (reason: string) => `unable to bake macaroon: ${reason}`,
  bakedRootKeyLength: (wanted: number, bytes: number) =>
    `root key must be ${wanted} bytes, is ${bytes}`,
  notPositiveTimeout: "timeout must be greater than 0",
  unparsableIp: (text: string) => `unable to parse ip_address: ${text}`,
  spaceInCaveatName: "unexpected white space found in custom caveat name",
  invalidCaveatName: "invalid custom caveat name",
  spaceInCaveatCondition: "unexpected white space found in custom caveat condition",
  invalidCaveatCondition: "invalid custom caveat condition",
  rootKeyIdNotPositive: "root key ID must be a positive integer",
  defaultRootKeyId: "deleting the default root key ID 0 is not allowed",
  unreadableMacaroonFile: (path: string, reason: string) =>
    `unable to read macaroon path ${path}: ${reason}`,
  invalidMacaroonHex: (reason: string) => `unable to hex decode macaroon: ${reason}`,
  macaroonMissing: "macaroon parameter missing",
  invalidMacaroonVersion: (hex: string) => `invalid macaroon version: ${hex}`,
  undecodableMacaroonId: (reason: string) => `unable to decode macaroon version: ${reason}`,
  unreadableSource: (path: string, reason: string) =>
    `error trying to read source macaroon file ${path}: ${reason}`,
  undecodableSource: (path: string, reason: string) =>
    `error unmarshalling source macaroon file ${path}: ${reason}`,
  unwritableMacaroon: (path: string, reason: string) =>
    `error writing destination macaroon file ${path}: ${reason}`,

  // Channels and coins, followed by our own messages for what is not simulated.
  noLocalAmount: "either local_amt or fundmax must be specified",
  notWithFundMax: (what: string) =>
    `${what} cannot be set if attempting to commit the maximum amount out of the wallet`,
  amountWithSweep: "amount cannot be set if attempting to sweep all coins out of the wallet",
  channelType: (type: string) => `unsupported channel type ${type}`,
  noPublishWithoutPsbt:
    "the --no_publish flag can only be used in combination with the --psbt flag",
  invalidOutpoint: "outpoint should be of the form txid:index",
  coinStrategy: (name: string) => `unknown coin selection strategy ${name}`,
  channelAction: 'action must be one of "enable", "disable", or "auto"',
  policy: {
    undecodable: (name: string) => (reason: string) => `unable to decode ${name}: ${reason}`,
    twoRates: "fee_rate or fee_rate_ppm can not both be set",
    unparsableDelta: (text: string) => (reason: string) =>
      `failed to parse time_lock_delta: ${text} to uint64, err: ${reason}`,
    deltaTooBig: (max: bigint) => `time_lock_delta is too big, max value is ${max}`,
    zeroDelta: "time_lock_delta must be greater than 0",
    incomplete:
      "positional arguments require base_fee_msat, fee_rate and time_lock_delta to all be set, use the flags to update individual fields",
    nothingToUpdate: "no policy fields to update",
    unexpected: (argument: string) => `unexpected argument: ${argument}`,
    secondPoint: (argument: string) =>
      `unexpected argument: ${argument}, chan_point is already set`,
    unparsablePoint: (reason: string) => `unable to parse chan_point: ${reason}`,
    outOfRange: (name: string) => `${name} out of range`,
    inboundFeePair:
      "both parameters must be provided: inbound_base_fee_msat and inbound_fee_rate_ppm",
    versionUnknown:
      "unable to check that lnd supports partial policy updates (needs info:read permission), pass base_fee_msat and fee_rate or fee_rate_ppm as well",
    partialUnsupported: (version: string) =>
      `lnd ${version} doesn't support partial policy updates, pass base_fee_msat and fee_rate or fee_rate_ppm as well`,
  },
  noBackupChannel: "must specify chan_point if --all isn't set",
  unreadableBackup: (reason: string) => `unable to decode packed backup: ${reason}`,
  invalidJson: (example: string) => `expected JSON such as ${example}`,
  psbtFee: "only one of conf_target, sat_per_vbyte, or sat_per_kw can be set at the same time",
  noAnnouncementChanges: "no changes for the node information detected",
  blindedFinalDelta: "`final_cltv_delta` should not be provided if a blinded path is provided",
  blindedRouteHints: "--route_hints should not be used if blinded paths are set",
  blindedHop: (text: string) =>
    `blinded hops should be expressed as blinded_node_id:hex_encrypted_data, got: ${text}`,
  deleteTargetMissing: "either --all or --payment_hash must be set, not both",
  hopsRequired: "hops required",
  estimateMissing: "fee estimation arguments missing",
  destAndRequest: "either dest or pay_req can be set",
  invalid: (what: string) => (reason: string) => `invalid ${what}: ${reason}`,
  errorParsing: (what: string) => (reason: string) => `error parsing ${what}: ${reason}`,
  conflict: (flags: string) => `cannot set ${flags} at the same time`,
  unexpectedEnd: "unexpected EOF",
  inputTooLong: (mebibytes: number) => `standard input is longer than ${mebibytes} MiB`,
  emptyRouteInput: "queryroutes output is empty",
  noRoutes: "no routes provided",
  severalRoutes: (count: number) => `expected a single route, but got ${count}`,
  undecodableRoute: (reason: string) =>
    `unable to unmarshal json string from incoming array of routes: ${reason}`,
  abortedByUser: "action aborted by user",
  noOpenChannels: "no open channels to close",
  undecodableRecipient: (reason: string) => `unable to decode pubkey argument: ${reason}`,
  recipientLength: (bytes: number) =>
    `unable to parse pubkey: malformed public key: invalid length: ${bytes}`,
  invalidRecipient: "unable to parse pubkey: invalid public key",
  hashTooLong: "max hash string length is 64 bytes",
  invalidTxid: (txid: string) => `invalid hex-encoded txid ${txid}`,
  outpointIndex: (reason: string) => `invalid output index: ${reason.replace("ParseInt", "Atoi")}`,
  undecodableUtxos: (reason: string) => `unable to decode utxos: ${reason}`,
  undecodableChannelPoint: (reason: string) => `unable to parse chan_point: ${reason}`,
  invalidChannelPoint: "expecting chan_point to be in format of: txid:index",
  channelPointIndex: (reason: string) => `unable to decode output index: ${reason}`,
  channelPointTxid: (reason: string) => `unable to parse hex string: ${reason}`,
  lockIdMissing: "lockid not specified",
  expiryMissing: "expiry not specified or invalid",
  accountAddressType:
    "invalid address type, supported address types are: p2wkh, p2tr, np2wkh, and np2wkh-p2wkh",
  extraArguments: (count: number) => `expected at most 1 positional argument, got ${count}`,
  outpointTwice: "cannot specify both --outpoint flag and positional outpoint argument",
  nestedAccount:
    "np2wkh accounts cannot be created; a wallet-derived account of that key scope provides the hybrid scheme, so use np2wkh-p2wkh instead",
  accountNote:
    "NOTE: a seed-only restore will not find funds in this account. Record its derivation path (above) with your seed before depositing.",
  targetRange: "conf_target out of range",
  templateMissing: "must specify either template_psbt or inputs/outputs flag",
  invalidTemplate: (reason: string) => `error creating template PSBT: ${reason}`,
  outputFormat: (index: number) => `invalid output format at index ${index}`,
  outputAddress: (index: number) =>
    `error parsing address at index ${index}: not a regtest address; use --template_psbt on another network`,
  changeIndex: (index: number) => `invalid change_output_index: ${index}`,
  changeType: (type: string) =>
    `invalid type for the change type: ${type}. At the moment, the only address type supported is p2tr (default to p2wkh)`,
  notSimulated: (what: string) => `leaderlab does not simulate lncli's ${what}`,
} as const;

/** Errors from lnd that lncli rewords. A test checks that they match lnd-sim's. */
export const lndTexts = {
  walletLocked: "wallet locked, unlock it to enable full RPC access",
  walletUnlocked: "wallet already unlocked, WalletUnlocker service is no longer available",
} as const;

/** An error that makes lncli print `[lncli] ` and the message to stderr, and exit with code 1. */
export class LncliError extends Error {
  override readonly name = "LncliError";
}

/** Thrown where lncli asks for the help of a command that does not exist. The message is its name. */
export class NoHelpTopicError extends Error {
  override readonly name = "NoHelpTopicError";
}

/**
 * A parameter's JSON type. An `amount` is a number or a string, and a `verbosity` is a number or a
 * boolean.
 */
export type ParameterType =
  "string" | "number" | "bool" | "array" | "object" | "amount" | "verbosity";

/** A method's parameters, in order. A name that ends in `?` is optional, and `|` separates aliases. */
export type Signature = Readonly<Record<string, ParameterType>>;

/** The methods that are served, with Bitcoin Core's parameters. */
export const signatures = {
  addnode: { node: "string", command: "string", "v2transport?": "bool" },
  bumpfee: { txid: "string", "options?": "object" },
  createwallet: {
    wallet_name: "string",
    "disable_private_keys?": "bool",
    "blank?": "bool",
    "passphrase?": "string",
    "avoid_reuse?": "bool",
    "descriptors?": "bool",
    "load_on_startup?": "bool",
    "external_signer?": "bool",
  },
  decoderawtransaction: { hexstring: "string", "iswitness?": "bool" },
  estimatesmartfee: { conf_target: "number", "estimate_mode?": "string" },
  generateblock: { output: "string", transactions: "array", "submit?": "bool" },
  generatetoaddress: { nblocks: "number", address: "string", "maxtries?": "number" },
  getaddressinfo: { address: "string" },
  getbalance: {
    "dummy?": "string",
    "minconf?": "number",
    "include_watchonly?": "bool",
    "avoid_reuse?": "bool",
  },
  getbalances: {},
  getbestblockhash: {},
  getblock: { blockhash: "string", "verbosity|verbose?": "verbosity" },
  getblockchaininfo: {},
  getblockcount: {},
  getblockhash: { height: "number" },
  getblockheader: { blockhash: "string", "verbose?": "bool" },
  getchaintips: {},
  getconnectioncount: {},
  getmempoolentry: { txid: "string" },
  getmempoolinfo: {},
  getnetworkinfo: {},
  getnewaddress: { "label?": "string", "address_type?": "string" },
  getpeerinfo: {},
  getrawmempool: { "verbose?": "bool", "mempool_sequence?": "bool" },
  getrawtransaction: { txid: "string", "verbosity|verbose?": "verbosity", "blockhash?": "string" },
  gettransaction: { txid: "string", "include_watchonly?": "bool", "verbose?": "bool" },
  gettxout: { txid: "string", n: "number", "include_mempool?": "bool" },
  getwalletinfo: {},
  help: { "command?": "string" },
  invalidateblock: { blockhash: "string" },
  listtransactions: {
    "label?": "string",
    "count?": "number",
    "skip?": "number",
    "include_watchonly?": "bool",
  },
  listunspent: {
    "minconf?": "number",
    "maxconf?": "number",
    "addresses?": "array",
    "include_unsafe?": "bool",
    "query_options?": "object",
  },
  listwalletdir: {},
  listwallets: {},
  loadwallet: { filename: "string", "load_on_startup?": "bool" },
  prioritisetransaction: { txid: "string", "dummy?": "amount", fee_delta: "amount" },
  reconsiderblock: { blockhash: "string" },
  sendmany: {
    "dummy?": "string",
    amounts: "object",
    "minconf?": "number",
    "comment?": "string",
    "subtractfeefrom?": "array",
    "replaceable?": "bool",
    "conf_target?": "number",
    "estimate_mode?": "string",
    "fee_rate?": "amount",
    "verbose?": "bool",
  },
  sendrawtransaction: { hexstring: "string", "maxfeerate?": "amount", "maxburnamount?": "amount" },
  sendtoaddress: {
    address: "string",
    amount: "amount",
    "comment?": "string",
    "comment_to?": "string",
    "subtractfeefromamount?": "bool",
    "replaceable?": "bool",
    "conf_target?": "number",
    "estimate_mode?": "string",
    "avoid_reuse?": "bool",
    "fee_rate?": "amount",
    "verbose?": "bool",
  },
  settxfee: { amount: "amount" },
  testmempoolaccept: { rawtxs: "array", "maxfeerate?": "amount" },
  unloadwallet: { "wallet_name?": "string", "load_on_startup?": "bool" },
  validateaddress: { address: "string" },
} as const satisfies Readonly<Record<string, Signature>>;

/** The members of a method's parameter `options`. A request may also pass them by name. */
export const namedOptions = {
  bumpfee: {
    "conf_target|confTarget?": "number",
    "fee_rate?": "amount",
    "replaceable?": "bool",
    "estimate_mode?": "string",
    "outputs?": "array",
    "original_change_index?": "number",
  },
} as const satisfies Readonly<Record<string, Signature>>;

/** The name of a method that is served. */
export type MethodName = keyof typeof signatures;

/** A parameter of a method. */
export interface Parameter {
  /** The name, followed by any aliases. */
  readonly names: readonly [string, ...string[]];
  readonly type: ParameterType;
  readonly isOptional: boolean;
}

/** Returns whether a method is served. */
export function isMethodName(name: string): name is MethodName {
  return Object.hasOwn(signatures, name);
}

/** Returns a method's parameters, in order. */
export function listParameters(method: MethodName): readonly Parameter[] {
  return toParameters(signatures[method]);
}

/** Returns the options that a method takes by name. */
export function listNamedOptions(method: MethodName): readonly Parameter[] {
  const byMethod: Partial<Record<MethodName, Signature>> = namedOptions;
  return toParameters(byMethod[method] ?? {});
}

function toParameters(signature: Signature): readonly Parameter[] {
  return Object.entries(signature).map(([key, type]) => ({
    names: key.replace("?", "").split("|") as [string],
    type,
    isOptional: key.endsWith("?"),
  }));
}

/** Returns the first line of a method's help, such as `getblock "blockhash" ( verbosity )`. */
export function formatUsage(method: MethodName): string {
  const parameters = listParameters(method);
  const words = parameters.flatMap(({ names: [name], type, isOptional }, index) => [
    ...(isOptional && !parameters[index - 1]?.isOptional ? ["("] : []),
    type === "string" ? `"${name}"` : name,
    ...(isOptional && !parameters[index + 1]?.isOptional ? [")"] : []),
  ]);
  return [method, ...words].join(" ");
}

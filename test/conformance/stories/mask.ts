import { at, type Fields } from "./values.ts";

export const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const timeKey =
  /(^|_)(date|time|timestamp|stamp|time_ns|timestamp_ns|last_update|expiration|flap_ns)$/;
/** Fields whose values differ between two real runs. */
const volatileKeys = words(`lifetime uptime bytes_sent bytes_recv ping_time last_ping_payload
  flap_count attempt_id payment_index child_index commit_hash version`);
const opaqueKeys = words(`raw_tx_hex tx_hex raw_tx raw_final_tx funded_psbt signed_psbt psbt
  macaroon chan_backup multi_chan_backup raw_block closing_tx_hex signature`);
/** Lists that lnd returns in no defined order. */
const unorderedKeys = words(`channels peers nodes edges utxos channel_fees pairs output_details
  dest_addresses previous_outpoints chan_points chan_backups locked_utxos pending_open_channels
  pending_force_closing_channels waiting_close_channels
  pending_htlcs route_hints resolutions pending_sweeps failed_updates root_key_ids htlcs
  transaction_ids accounts alias_maps`);
/** Lists are sorted by these fields first, so that a difference elsewhere does not move an item. */
const identityPaths = words(`channel_point channel.channel_point chan_point pub_key node_from
  node_to resolution_type hash_lock outpoint.txid_str amount_sat amount amt_msat
  route.total_amt_msat`);

/** Random values keep only their shape. */
const shapes: readonly (readonly [RegExp, (match: string, group?: string) => string])[] = [
  [/\blnbcrt(\d+[munp]?)?1[a-z0-9]{100,}/g, (_, amount = "") => `<invoice lnbcrt${amount}>`],
  [
    /\bbcrt1([qp])[a-z0-9]{38,58}\b/g,
    ({ length }, version) => (version === "p" ? "<p2tr>" : length === 44 ? "<p2wkh>" : "<p2wsh>"),
  ],
  [/^2[1-9A-HJ-NP-Za-km-z]{34}$/, () => "<p2sh>"],
  [/^[tuv]pub\w{100,}$/, (key) => `<${key.slice(0, 4)}>`],
  [/\b[0-9a-f]{40,}\b/g, (hex) => `<${/^0+$/.test(hex) ? "zeros" : "hex"} ${hex.length >> 1}>`],
  [
    /^(?=.{28})(?:[A-Za-z0-9+/]{4})+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/,
    (base64) => `<base64 ${Buffer.byteLength(base64, "base64")}>`,
  ],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)? [+-]\d{4} \w+( m=\S+)?/g, () => "<date>"],
  [/127\.0\.0\.1:\d+/g, () => "<host>"],
  [/0xc[0-9a-f]{8,}|0x[0-9a-f]{11,12}\b/g, () => "<pointer>"],
  // Go's protobuf library picks one of two spaces per build.
  [/\u00a0/g, () => " "],
];

/**
 * Creates a function that replaces whatever differs between runs. `names` maps known values to
 * their placeholders, and `ignored` lists further keys whose values are not compared.
 */
export function createMask(names: ReadonlyMap<string, string>) {
  const known = [...names.keys()].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(known.map(RegExp.escape).join("|"), "g");
  const maskText = (text: string) =>
    shapes.reduce(
      (masked, [shape, replace]) => masked.replace(shape, replace),
      text.replace(pattern, (match) => names.get(match) ?? match),
    );
  const mask = (value: unknown, ignored: readonly string[], key: string): unknown => {
    if (ignored.includes(key)) return "<any>";
    if (Array.isArray(value)) return value.map((item) => mask(item, ignored, key));
    if (isObject(value)) {
      const entries = Object.entries(value).map(([name, item]) => [
        maskText(name),
        mask(item, ignored, name),
      ]);
      return orderEnds(value, Object.fromEntries(entries));
    }
    if (volatileKeys.has(key)) return "<any>";
    if (timeKey.test(key) && /^\d{10,}$/.test(String(value))) {
      return `<time, ${String(value).length} digits, ${typeof value === "string" ? "str" : "int"}>`;
    }
    if (typeof value !== "string") return value;
    if (key === "master_key_fingerprint" && value !== "")
      return `<base64 ${Buffer.byteLength(value, "base64")}>`;
    return opaqueKeys.has(key) && value.length > 40 ? "<bytes>" : maskText(value);
  };
  return (value: unknown, ignored: readonly string[] = []) => normalize(mask(value, ignored, ""));
}

/** Orders the ends of an edge by name, because lnd orders them by their random keys. */
function orderEnds(original: Fields, masked: Record<string, unknown>): Fields {
  if (typeof masked["channel_flags"] === "number") masked["channel_flags"] &= ~1;
  if (!("node1_pub" in masked)) return masked;
  masked["ends_sorted_by_key"] = String(original["node1_pub"]) < String(original["node2_pub"]);
  if (String(masked["node1_pub"]) <= String(masked["node2_pub"])) return masked;
  const { node1_pub, node2_pub, node1_policy = null, node2_policy = null } = masked;
  return {
    ...masked,
    node1_pub: node2_pub,
    node2_pub: node1_pub,
    node1_policy: node2_policy,
    node2_policy: node1_policy,
  };
}

/** Sorts keys, and lists that have no defined order. */
export function normalize(value: unknown, key = ""): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item) => normalize(item, key));
    return unorderedKeys.has(key) ? sortBy(items, sortKey) : items;
  }
  if (!isObject(value)) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((name) => [name, normalize(value[name], name)]));
}

function sortKey(item: unknown): string {
  return JSON.stringify([...[...identityPaths].map((path) => at(item, path)), item]);
}

function sortBy<T>(items: readonly T[], getKey: (item: T) => string): T[] {
  const keyed = items.map((item) => ({ item, key: getKey(item) }));
  return keyed
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ item }) => item);
}

export function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

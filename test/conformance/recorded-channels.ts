import { readFileSync } from "node:fs";
import { root } from "../tidy/source-files.ts";

/** A request to one of three real lnd nodes with channels, and its responses. */
export interface ChannelExchange {
  /** Which of the two recorded networks this belongs to. */
  readonly run: 1 | 2;
  /** The name of the step that preceded the request. */
  readonly step: string;
  readonly node: string;
  readonly request: string;
  readonly status: number;
  /** The single response, or each message of a stream. */
  readonly replies: readonly unknown[];
}

export function readChannelExchanges(): readonly ChannelExchange[] {
  const text = readFileSync(`${root}/test/data/lnd-channel-replies.jsonl`, "utf8");
  return text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as ChannelExchange);
}

/** Fields whose values depend on time, block height, randomness or map order. */
const varying: ReadonlySet<string> = new Set(
  `
  accept_height accept_time address attempt_id attempt_time_ns best_header_timestamp block_hash block_height
  bytes_recv bytes_sent chan_id chan_id_in chan_id_out channel_id close_height commit_fee creation_date
  creation_time_ns expiration_height expiry expiry_height fee_per_kw funding_height height htlc_index last_flap_ns
  last_index last_update lifetime maturity_height num_forwarding_packages output_index payment_index ping_time
  resolve_time resolve_time_ns settle_date success_time time_lock_delay time_stamp timestamp timestamp_ns
  total_time_lock uptime version
  `
    .trim()
    .split(/\s+/),
);

/** Amounts that include a fee. lnd pays 498 or 500 sat/kw, depending on its current estimate. */
const nearFees: ReadonlySet<string> = new Set([
  "limbo_balance",
  "local_balance",
  "local_commit_fee_sat",
  "remote_commit_fee_sat",
  "total_limbo_balance",
]);
const feeTolerance = 3;

/**
 * Lists the differences in fields, types and values from a recorded response. Recorded strings may
 * be truncated with "…".
 */
export function differences(recorded: unknown, own: unknown, place = ""): readonly string[] {
  if (typeof recorded === "string" && recorded.includes("…")) {
    return own === undefined || own === "" ? [`${place} is missing`] : [];
  }
  if (place.endsWith(".pairs") && Array.isArray(recorded) && Array.isArray(own)) {
    return differences(byFirstNode(recorded), byFirstNode(own), `${place} sorted`);
  }
  if (isObject(recorded) && isObject(own)) {
    const [theirs, ours] = [Object.keys(recorded).join(), Object.keys(own).join()];
    if (theirs !== ours) return [`${place} has ${ours} instead of ${theirs}`];
    return Object.keys(recorded).flatMap((name) =>
      differences(recorded[name], own[name], `${place}.${name}`),
    );
  }
  const field = place.split(".").findLast((name) => !/^\d+$/.test(name)) ?? "";
  const isNear = nearFees.has(field) && Math.abs(Number(recorded) - Number(own)) <= feeTolerance;
  const isSame = varying.has(field) ? typeof recorded === typeof own : recorded === own || isNear;
  return isSame
    ? []
    : [`${place} is ${JSON.stringify(own)} instead of ${JSON.stringify(recorded)}`];
}

/** Sorts node pairs, which lnd lists in random map order. */
function byFirstNode(pairs: readonly Readonly<Record<string, unknown>>[]) {
  return pairs.toSorted((one, other) =>
    String(one["node_from"]) < String(other["node_from"]) ? -1 : 1,
  );
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

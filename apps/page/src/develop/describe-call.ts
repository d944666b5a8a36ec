import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { LabCall } from "@leaderlab/lnd-sim";
import { pluralize } from "@leaderlab/text";
import { describeFailure, quoteMemo } from "./format.ts";

type Fields = { readonly [name: string]: unknown };

/** Returns whether a call ended with an error, or its payment failed. */
export function hasFailed({ failure }: Pick<LabCall, "failure">): boolean {
  return failure !== undefined;
}

/** Returns the text for a call's status column. */
export function describeStatus({ status, method, failure }: LabCall): string {
  if (failure !== undefined && failure !== status) return "Payment failed";
  if (status === "CANCELLED") return "Closed";
  if (status !== "OPEN") return status;
  return /\.(Subscribe|Track|Register)|Interceptor|Acceptor/.test(method) ? "Streaming" : "Pending";
}

/** Summarizes a call in a few words. */
export function summarizeCall(call: LabCall): string {
  if (call.notice !== null) return call.notice.text;
  if (call.failure === call.status) return call.error ?? "";
  const [request, response] = [(call.request ?? {}) as Fields, (call.response ?? {}) as Fields];
  if (call.failure !== undefined) {
    const amount = response["value_sat"] === undefined ? "" : `${sat(response["value_sat"])}: `;
    return `${amount}${describeFailure(call.failure)}`;
  }
  const name = call.method.replace(/^.*\./, "");
  if (/^(Subscribe|TrackPayments)/.test(name)) {
    const count = pluralize(call.responses, "update");
    return call.status === "OPEN" ? `${count} so far` : count;
  }
  if (/^Add(Hold)?Invoice$/.test(name)) return describeInvoice(request);
  if (call.response === null) return "";
  if (name.startsWith("LookupInvoice")) {
    const isReleased = response["preimage_released"] === true && response["state"] !== "SETTLED";
    return `${describeInvoice(response)}: ${response["state"]}${isReleased ? ", preimage released" : ""}`;
  }
  if (name.endsWith("PaymentV2")) return `${sat(response["value_sat"])}: ${response["status"]}`;
  if (name === "GetInfo") return `Block ${response["block_height"]}`;
  if (name === "WalletBalance") return `${sat(response["confirmed_balance"])} confirmed`;
  if (name === "ChannelBalance") {
    const balance = (side: string) => sat((response[side] as Fields | null)?.["sat"]);
    return `Local ${balance("local_balance")}, remote ${balance("remote_balance")}`;
  }
  return String(response["state"] ?? response["address"] ?? response["txid"] ?? "");
}

const sat = (value: unknown) => `${formatSatoshis(Number(value ?? 0))} sat`;

function describeInvoice({ value, value_msat: msat, memo }: Fields): string {
  const satoshis = Number(value ?? 0) || Number(msat ?? 0) / 1000;
  return `${satoshis === 0 ? "Any amount" : sat(satoshis)}${memo ? `, ${quoteMemo(String(memo))}` : ""}`;
}

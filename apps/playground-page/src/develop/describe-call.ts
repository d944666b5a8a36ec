import type { LabCall } from "@leaderlab/cluster";
import { formatSatoshis } from "@leaderlab/cluster/state";

type Fields = { readonly [name: string]: unknown };

/** Returns whether a call ended with an error. A client that closes a stream is not an error. */
export function hasFailed({ status }: Pick<LabCall, "status">): boolean {
  return status !== "OK" && status !== "OPEN" && status !== "CANCELLED";
}

/** Returns the text for a call's status column. */
export function describeStatus({ status, method }: LabCall): string {
  if (status === "CANCELLED") return "Closed";
  if (status !== "OPEN") return status;
  return /\.(Subscribe|Track|Register)|Interceptor|Acceptor/.test(method) ? "Streaming" : "Pending";
}

/** Summarizes a call in a few words. */
export function summarizeCall(call: LabCall): string {
  if (call.notice !== null) return call.notice.text;
  if (hasFailed(call)) return call.error ?? "";
  const [request, response] = [(call.request ?? {}) as Fields, (call.response ?? {}) as Fields];
  const name = call.method.replace(/^.*\./, "");
  if (/^(Subscribe|TrackPayments)/.test(name)) {
    const count = `${call.responses} update${call.responses === 1 ? "" : "s"}`;
    return call.status === "OPEN" ? `${count} so far` : count;
  }
  if (/^Add(Hold)?Invoice$/.test(name)) return describeInvoice(request);
  if (call.response === null) return "";
  if (name.startsWith("LookupInvoice")) return `${describeInvoice(response)}: ${response["state"]}`;
  if (name.endsWith("PaymentV2")) {
    const { status, failure_reason: reason, value_sat: value } = response;
    return `${sat(value)}: ${status === "FAILED" ? reason : status}`;
  }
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
  return `${satoshis === 0 ? "Any amount" : sat(satoshis)}${memo ? `, “${memo}”` : ""}`;
}

/** Formats a duration with one unit, such as `4 ms` or `3 min`. */
export function formatElapsed(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < 120_000) return `${Math.floor(ms / 1000)} s`;
  return ms < 7_200_000 ? `${Math.floor(ms / 60_000)} min` : `${Math.floor(ms / 3_600_000)} h`;
}

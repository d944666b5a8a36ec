import type * as lnd from "@leaderlab/proto/lnd";
import { toDisplayText } from "../core/display-text.ts";

/** Looks up a node's alias by its public key. */
export type GetAlias = (publicKey: string) => Promise<string>;

interface Column {
  readonly title: string;
  readonly alignRight: boolean;
}

/** The table's columns. Times and heights are right-aligned. */
const columns: readonly Column[] = [
  { title: "HTLC_STATE", alignRight: false },
  { title: "ATTEMPT_TIME", alignRight: true },
  { title: "RESOLVE_TIME", alignRight: true },
  { title: "RECEIVER_AMT", alignRight: false },
  { title: "FEE", alignRight: false },
  { title: "TIMELOCK", alignRight: true },
  { title: "CHAN_OUT", alignRight: false },
  { title: "ROUTE", alignRight: false },
];

/**
 * Renders a payment's attempts as a table, followed by its outcome. Mirrors: lncli formatPayment,
 * go-pretty.
 */
export async function paymentTable(payment: lnd.Payment, getAlias: GetAlias): Promise<string> {
  const rows: string[][] = [];
  let paidMsat = 0n;
  let feesMsat = 0n;
  for (const attempt of payment.htlcs) {
    rows.push(await attemptRow(payment, attempt, getAlias));
    if (attempt.status !== "SUCCEEDED") continue;
    paidMsat += BigInt(attempt.route?.hops.at(-1)?.amt_to_forward_msat ?? 0);
    feesMsat += BigInt(attempt.route?.total_fees_msat ?? 0);
  }
  const statusSuffixes: { readonly [status: string]: string } = {
    SUCCEEDED: `, preimage: ${payment.payment_preimage}`,
    FAILED: `, reason: ${payment.failure_reason}`,
  };
  return [
    ...drawTable(rows),
    `Amount + fee:   ${formatSatoshis(paidMsat)} + ${formatSatoshis(feesMsat)} sat`,
    `Payment hash:   ${payment.payment_hash}`,
    `Payment status: ${payment.status}${statusSuffixes[payment.status] ?? ""}`,
    "",
  ].join("\n");
}

async function attemptRow(
  payment: lnd.Payment,
  { status, attempt_time_ns, resolve_time_ns, route, failure }: lnd.HTLCAttempt,
  getAlias: GetAlias,
): Promise<string[]> {
  const hops = route?.hops ?? [];
  const aliases: string[] = [];
  for (const { pub_key } of hops) aliases.push(toDisplayText(await getAlias(pub_key)));
  const formatElapsed = (ns: string) =>
    ns === "0" ? "-" : secondsBetween(payment.creation_time_ns, ns);
  const state =
    failure === null ? status : `${failure.code} @ ${ordinal(failure.failure_source_index)} hop`;
  return [
    state,
    formatElapsed(attempt_time_ns),
    formatElapsed(resolve_time_ns),
    formatSatoshis(BigInt(hops.at(-1)?.amt_to_forward_msat ?? 0)),
    formatSatoshis(BigInt(route?.total_fees_msat ?? 0)),
    String(route?.total_time_lock ?? 0),
    hops[0]?.chan_id ?? "",
    aliases.join("->"),
  ];
}

function secondsBetween(fromNs: string, toNs: string): string {
  return (Number((BigInt(toNs) - BigInt(fromNs)) / 1_000_000n) / 1000).toFixed(3);
}

/** Formats millisatoshis as satoshis, without trailing zeros. */
function formatSatoshis(msat: bigint): string {
  const fraction = String(msat % 1000n)
    .padStart(3, "0")
    .replace(/0+$/, "");
  return `${msat / 1000n}${fraction === "" ? "" : `.${fraction}`}`;
}

function ordinal(number: number): string {
  return `${number}${["th", "st", "nd", "rd"][number] ?? "th"}`;
}

function drawTable(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = columns.map(({ title }, index) =>
    Math.max(title.length, ...rows.map((row) => row[index]?.length ?? 0)),
  );
  const border = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+`;
  const drawRow = (cells: readonly string[]) =>
    `|${cells
      .map((cell, index) => {
        const width = widths[index] ?? 0;
        return ` ${columns[index]?.alignRight ? cell.padStart(width) : cell.padEnd(width)} `;
      })
      .join("|")}|`;
  return [border, drawRow(columns.map(({ title }) => title)), border, ...rows.map(drawRow), border];
}

import type { LabCall } from "@leaderlab/lnd-sim";
import { UsageError } from "@leaderlab/options";
import { formatTable } from "@leaderlab/text";
import { anyString, flag } from "../command-line/flag.ts";
import type { LabCommand } from "./lab-command.ts";

const flags = {
  node: flag({ placeholder: "NODE", help: "Only calls to this node.", read: anyString }),
  limit: flag({
    placeholder: "COUNT",
    help: "How many recent calls, up to 1000. Default: 100.",
    read: anyString,
  }),
};

/** Implements `leaderlab calls`. */
export const callsCommand: LabCommand<typeof flags> = {
  form: "[METHOD]",
  about: `Lists your app's RPC calls, oldest first, and flags deprecated and removed methods.

With --json, each call includes its request and response. Macaroons, seeds and passwords are never shown.`,
  flags,
  examples: ["", "AddInvoice --json"],
  async run({ api, args, columns, flags: { node, limit } }) {
    const [method, ...extraArgs] = args;
    if (extraArgs.length > 0) throw new UsageError("expected one method, such as AddInvoice");
    const filter = Object.entries({ method, node, limit }).flatMap(([name, value]) =>
      value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`],
    );
    const calls = await api.get<readonly LabCall[]>(`calls?${filter.join("&")}`);
    const none =
      method === undefined ? "no calls yet" : "no such call among each node's latest 1000";
    return { json: calls, text: calls.length === 0 ? none : formatCalls(calls, columns) };
  },
};

function formatCalls(calls: readonly LabCall[], columns: number | undefined): string {
  const rows = calls.map((call) => [
    call.node,
    call.transport,
    call.method,
    call.status,
    `${call.durationMs} ms`,
    call.notice?.text ?? call.error ?? (call.failure ? `payment failed: ${call.failure}` : ""),
  ]);
  return formatTable([], rows, columns).join("\n");
}

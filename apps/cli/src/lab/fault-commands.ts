import { formatSeconds } from "@leaderlab/clock";
import type { FaultSnapshot } from "@leaderlab/cluster-core";
import { UsageError } from "@leaderlab/options";
import { toggle } from "../command-line/flag.ts";
import type { LabCommand } from "./lab-command.ts";

/** Formats an active fault as one line. */
export function formatFault({ id, words: description, remainingMs }: FaultSnapshot): string {
  const remaining = remainingMs === null ? "" : ` (for ${formatSeconds(remainingMs, 1)} more)`;
  return `${id}  ${description}${remaining}`;
}

function formatFaults(faults: readonly FaultSnapshot[]): string {
  return faults.length === 0 ? "no active faults" : faults.map(formatFault).join("\n");
}

/** Implements `leaderlab faults`, which lists the active faults. */
export const faultsCommand: LabCommand = {
  about:
    "Lists the lab's active faults, including those from `withhold-replies`, `fail-at` and `fail-next-payment`.",
  flags: {},
  examples: [""],
  async run({ api, args }) {
    if (args.length > 0) throw new UsageError("this command takes no arguments");
    const faults = await api.get<readonly FaultSnapshot[]>("faults");
    return { json: faults, text: formatFaults(faults) };
  },
};

const healFlags = { all: toggle("Undo all active faults.") };

/** Implements `leaderlab heal`, which undoes faults. */
export const healCommand: LabCommand<typeof healFlags> = {
  form: "ID ...",
  about: "Undoes the faults that `faults` lists. To bring a node back, use `start` or `resume`.",
  flags: healFlags,
  examples: ["fault-1", "--all"],
  async run({ api, args, flags }) {
    const healsAllFaults = flags.all;
    if (healsAllFaults === args.length > 0) {
      throw new UsageError("expected fault ids, such as fault-1, or --all");
    }
    const before = await api.get<readonly FaultSnapshot[]>("faults");
    let remaining: readonly FaultSnapshot[] = [];
    if (healsAllFaults) remaining = await api.delete("faults");
    for (const id of args) remaining = await api.delete(`faults/${encodeURIComponent(id)}`);
    const healed = before
      .filter(({ id }) => healsAllFaults || args.includes(id))
      .map(({ id, words }) => `healed ${id} (${words})\n`);
    return { json: remaining, text: healed.join("") + formatFaults(remaining) };
  },
};

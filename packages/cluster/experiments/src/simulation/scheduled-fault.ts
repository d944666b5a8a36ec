import { formatSeconds } from "@leaderlab/clock";
import { type FaultSpec, faultSchema, resolveFaultAlias } from "@leaderlab/cluster-faults";
import * as z from "zod";

/** A placeholder for the node that is serving when the fault begins. */
export const leaderPlaceholder = "@leader";

const timeFields = {
  /** The start time, in milliseconds after all nodes have started. */
  atMs: z.number().min(0),
  /** The duration, in milliseconds. */
  lastsMs: z.number().min(0),
};
const nodeName = z.string().min(1);

/** A fault in which `@leader` may replace a node's name. */
const faultField = z
  .unknown()
  .superRefine((input, context) => {
    const substituted = JSON.stringify(input ?? null).replaceAll(leaderPlaceholder, "leader");
    const { error } = faultSchema.safeParse(JSON.parse(substituted));
    for (const { message, path } of error?.issues ?? []) {
      context.addIssue({ code: "custom", message, path: [...path] });
    }
  })
  .transform((input) => resolveFaultAlias(input as FaultSpec));

/** The schema of a `ScheduledFault`. */
export const scheduledFaultSchema = z.union([
  z.strictObject({ ...timeFields, fault: faultField }),
  z.strictObject({ ...timeFields, kill: nodeName }),
  z.strictObject({ ...timeFields, stop: nodeName }),
]);

/**
 * A fault that is injected and later undone, or a node that is killed or stopped and later
 * restarted. `@leader` stands for the node that is serving at that time. The entries of a schedule
 * are independent, so any of them can be removed.
 */
export type ScheduledFault =
  | { readonly atMs: number; readonly lastsMs: number; readonly fault: FaultSpec }
  | { readonly atMs: number; readonly lastsMs: number; readonly kill: string }
  | { readonly atMs: number; readonly lastsMs: number; readonly stop: string };

/** Formats a scheduled fault as one line. */
export function describeScheduledFault(entry: ScheduledFault): string {
  const { atMs, lastsMs, ...action } = entry;
  const timing = `${formatSeconds(atMs, 1)}, for ${formatSeconds(lastsMs, 1)}:`;
  if ("kill" in action) return `${timing} ${action.kill} is killed`;
  if ("stop" in action) return `${timing} ${action.stop} is stopped`;
  const { kind, ...fields } = action.fault;
  return `${timing} ${[kind, ...Object.values(fields).map(String)].join(" ")}`;
}

import { abort } from "./abort.ts";
import { crash } from "./crash.ts";
import { disconnect } from "./disconnect.ts";
import { kill, outage, stop } from "./fail-over.ts";
import type { FaultKind } from "./fault-kind.ts";
import { lapse } from "./lapse.ts";
import { reboot } from "./reboot.ts";
import { stall } from "./stall.ts";

const table = [kill, stop, disconnect, reboot, abort, stall, lapse, outage, crash] as const;

/** Every fault that can be injected at a point, in the order in which a sweep plays them there. */
export const faultKinds: readonly FaultKind[] = table;

/** The name of a fault that the lab can inject by itself. */
export type LabFaultName = Exclude<(typeof table)[number], { hitsApp: true }>["name"];

/** The names of the faults that `failAt` takes. */
export const labFaultNames = faultKinds.flatMap(({ name, hitsApp }) =>
  hitsApp ? [] : (name as LabFaultName),
);

export const findFaultKind = (name: string | undefined) =>
  faultKinds.find((kind) => kind.name === name);

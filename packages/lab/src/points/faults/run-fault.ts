import type { FaultKind } from "../fault-kinds.ts";
import { crash } from "./crash.ts";
import { disconnect } from "./disconnect.ts";
import { failOver } from "./fail-over.ts";
import { type FaultContext, waitFor } from "./fault-context.ts";
import { reboot } from "./reboot.ts";

const faults: Record<FaultKind, (context: FaultContext) => Promise<unknown>> = {
  kill: (context) => failOver(context, "kill"),
  stop: (context) => failOver(context, "stop"),
  disconnect,
  reboot,
  // The payment at the point waits for every fault, so a stall only has to last.
  stall: (context) => waitFor(context, context.injection.fault.durationMs),
  crash,
};

/** Injects a fault, and resolves when it is over. It cuts off the app's calls before it returns. */
export async function runFault(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  injection.phase = "active";
  injection.interrupted = calls.map(({ trace }) => trace);
  try {
    await faults[injection.fault.kind](context);
  } finally {
    void injection.resumeService();
  }
}

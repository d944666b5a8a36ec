import { LabError } from "../../messages/lab-error.ts";
import { cutCalls, type FaultContext, resetConnections, waitFor } from "./fault-context.ts";

/** How long the connections of a dead process may take to close. */
const closeTimeoutMs = 5000;

/** Kills the app, lets the customers pay who are about to, and starts the app again. */
export async function crash(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  const { app } = injection.fault;
  cutCalls(context, "abrupt");
  await app?.kill();
  const findSurvivor = () => calls.find((call) => !call.isAborted && call.trace.end === undefined);
  await waitFor(context, closeTimeoutMs, () => findSurvivor() === undefined);
  const survivor = findSurvivor();
  if (survivor !== undefined) {
    await resetConnections(context);
    throw new LabError(
      `The sweep is inconclusive: your app's call of ${survivor.trace.method} was still open after crash. Let crash kill every process that calls lnd, including the children of a wrapper.`,
      { code: "LAB_SWEEP_INCONCLUSIVE" },
    );
  }
  await injection.resumeService();
  await app?.start();
}

import { cutCalls, type FaultContext, resetConnections, waitFor } from "./fault-context.ts";

/** How long the connections of a dead process may take to close. */
const closeTimeoutMs = 5000;

/** The app still had a call open after it was meant to be dead. */
export class AppSurvivedError extends Error {}

/** Kills the app, lets the customers pay who are about to, and starts the app again. */
export async function crash(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  const { app } = injection.fault;
  cutCalls(context, "abrupt");
  try {
    await app?.kill();
    const findOpenCall = () =>
      calls.find((call) => !call.isAborted && call.trace.end === undefined);
    await waitFor(context, closeTimeoutMs, () => findOpenCall() === undefined);
    const method = findOpenCall()?.trace.method;
    if (method !== undefined) {
      throw new AppSurvivedError(
        `your app's call of ${method} was still open after crash. Let crash kill every process that calls lnd, including the children of a wrapper.`,
      );
    }
  } catch (error) {
    // An app that is still running must not keep calls that will never get a message.
    await resetConnections(context);
    throw error;
  }
  await injection.resumeService();
  await app?.start();
}

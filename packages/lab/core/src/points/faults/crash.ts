import { flushResponses } from "../injection.ts";
import { isAboutFunds } from "../traced-call.ts";
import { describeMissed, describeMoment } from "./describe-moment.ts";
import { cutCalls, type FaultContext, resetConnections, waitFor } from "./fault-context.ts";
import type { FaultKind } from "./fault-kind.ts";

/** A killed process closes its connections at once. A later close may come from the app's own timeout. */
const promptCloseMs = 250;
/** How long a call may stay open before the app counts as still running. */
const closeTimeoutMs = 5000;

/** The app was still running after it was meant to be dead. */
export class AppSurvivedError extends Error {
  constructor(evidence: string) {
    super(
      `${evidence} after crash. Let crash kill every process that calls lnd, including the children of a wrapper.`,
    );
  }
}

/** Kills the app, lets the customers pay who are about to, and starts the app again. */
export const crash: FaultKind<"crash"> & { hitsApp: true } = {
  name: "crash",
  hitsApp: true,
  outlastsTracking: true,
  async run(context) {
    const { injection } = context;
    const { app } = injection.fault;
    cutCalls(context, "abrupt");
    try {
      await app?.kill();
      injection.isConfirmed = await confirmExit(context);
    } catch (error) {
      // An app that is still running must not keep calls that will never get a message.
      await resetConnections(context);
      throw error;
    }
    await injection.resumeService();
    await app?.start();
  },
  describe: (injection) =>
    `Your app was killed ${describeMoment(injection.fault.point, "lnd")}.${describeMissed(injection)}`,
  usualFix: {
    text: "Store each invoice and payment before you hand it out or send it. At startup, look up each pending invoice, and treat each pending payment as an interrupted call.",
    isSupported: ({ later }) => !later.some(isAboutFunds),
  },
};

/** Returns true if the app had open calls, and they all closed at once. Throws if it is still running. */
async function confirmExit(context: FaultContext): Promise<boolean> {
  const { injection, calls } = context;
  const findOpenCall = () => calls.find((call) => !call.isAborted && call.trace.end === undefined);
  const isClosed = () => findOpenCall() === undefined;
  // On a busy machine, a timer can fire before the sockets have been read.
  if (!(await waitFor(context, promptCloseMs, isClosed))) await flushResponses();
  if (isClosed()) return calls.length > 0;

  const callCount = injection.later.length;
  await waitFor(context, closeTimeoutMs, isClosed);
  const [openCall, newCall] = [findOpenCall(), injection.later[callCount]];
  if (openCall)
    throw new AppSurvivedError(`your app's call of ${openCall.trace.method} was still open`);
  if (newCall) throw new AppSurvivedError(`your app still called ${newCall.method}`);
  return false;
}

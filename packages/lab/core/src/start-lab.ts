import { createSystemRandom, requireRealNextTick } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { launchLabWith } from "./launch-lab.ts";
import { canDescribe, LabError, OptionError } from "./messages/lab-error.ts";
import { spellOption } from "./messages/lab-message.ts";
import { labDefaults } from "./options/lab-defaults.ts";
import type { LabOptions } from "./options/lab-options.ts";
import type { Lab } from "./running/lab.ts";
import { trackLab } from "./trace/test-labs.ts";

/**
 * Starts a lab in this process, and resolves when it serves. By default it is what `leaderlab up
 * --dir` runs, in a temporary folder and on free ports: your node and a peer, alice, each with about
 * 1 BTC on chain and half of a channel of 10,000,000 satoshis. With several nodes, it has a proxy
 * that follows the leader.
 *
 * @example
 * await using lab = await startLab({ nodes: 2 });
 * const shop = await startShop(lab); // It connects with grpcHost or restUrl, cert and macaroon.
 * const invoice = await shop.createOrder();
 * await lab.node("lnd").kill();
 * await lab.counterparty.pay(invoice, { wait: true });
 */
export async function startLab(options?: LabOptions): Promise<Lab> {
  requireRealNextTick();
  const warn = (message: string) => process.emitWarning(message, "leaderlab");
  const lab = await launchLabWith(options, {
    defaults: labDefaults.test,
    clock: createRealClock(),
    random: createSystemRandom(),
    spell: spellOption,
    warn,
    isUnattended: true,
    hasLazyApi: true,
  }).catch((error) => {
    throw toStartError(error);
  });
  void lab.stopping.then((error) => error instanceof Error && warn(error.message));
  trackLab(lab.tracer, lab.stopping);
  return lab;
}

/** Names `startLab` in an error, and gives it a code. A wrong option is a TypeError. */
function toStartError(error: Error): Error {
  const message = `startLab: ${error.message}`;
  if (error instanceof OptionError) {
    return Object.assign(new TypeError(message, { cause: error.cause ?? error }), {
      code: error.code,
    });
  }
  if (canDescribe(error))
    return new LabError(message, { code: error.code, cause: error.cause ?? error });
  // Programs may rely on the class and the code of any other error. A TypeError without a code is a bug.
  if ("code" in error || error instanceof TypeError) return error;
  return Object.assign(error, { code: "LAB_CONFLICT" });
}

import { LndError } from "@leaderlab/lnd-node";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { lightning, router } from "@leaderlab/proto/lnd";

/** A change in lnd's handling of a request that is not visible in the .proto files. */
export interface BehaviourChange<T extends MethodTypes = MethodTypes> {
  readonly method: MethodDefinition<T>;
  /** The condition, which follows the method's name in a report. */
  readonly when: string;
  readonly since: string;
  /** Describes the new behaviour. */
  readonly note: string;
  applies(request: T["request"]): boolean;
  /**
   * Rewrites a request so that the current handler behaves like older versions, or throws the error
   * that they return.
   */
  emulateOlderVersion(request: T["request"]): T["request"];
}

const change = <T extends MethodTypes>(definition: BehaviourChange<T>) =>
  definition as unknown as BehaviourChange;

/** The simulated changes of behaviour. */
export const behaviourChanges = [
  change({
    method: lightning.methods.DeleteAllPayments,
    when: "without an option",
    since: "0.18",
    note: "fails instead of deleting everything; set all_payments",
    applies: (request) =>
      !request.all_payments && !request.failed_payments_only && !request.failed_htlcs_only,
    emulateOlderVersion: (request) => ({ ...request, all_payments: true }),
  }),
  change({
    method: router.methods.SendPaymentV2,
    when: "without timeout_seconds",
    since: "0.19",
    note: "tries for 60 seconds instead of failing",
    applies: (request) => request.timeout_seconds === 0,
    emulateOlderVersion() {
      throw new LndError("timeoutUnspecified");
    },
  }),
  change({
    method: lightning.methods.ListPayments,
    when: "without max_payments",
    since: "0.21",
    note: "returns 100 payments instead of all; page with index_offset",
    applies: (request) => request.max_payments === "0",
    emulateOlderVersion: (request) => ({
      ...request,
      max_payments: String(Number.MAX_SAFE_INTEGER),
    }),
  }),
];

import { LndError } from "@leaderlab/lnd-node";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { lightning, router } from "@leaderlab/proto/lnd";

/** A request that lnd has answered differently since some version, although the .proto files do not show it. */
export interface BehaviourChange<T extends MethodTypes = MethodTypes> {
  readonly method: MethodDefinition<T>;
  /** Follows the method's name in a report. */
  readonly when: string;
  readonly since: string;
  /** What happens since then. */
  readonly note: string;
  applies(request: T["request"]): boolean;
  /** The request for which today's handler does what older versions did. Throws their error. */
  asBefore(request: T["request"]): T["request"];
}

const change = <T extends MethodTypes>(row: BehaviourChange<T>) =>
  row as unknown as BehaviourChange;

/** The simulated changes of behaviour. */
export const behaviourChanges = [
  change({
    method: lightning.methods.DeleteAllPayments,
    when: "without an option",
    since: "0.18",
    note: "fails instead of deleting everything; set all_payments",
    applies: (one) => !one.all_payments && !one.failed_payments_only && !one.failed_htlcs_only,
    asBefore: (request) => ({ ...request, all_payments: true }),
  }),
  change({
    method: router.methods.SendPaymentV2,
    when: "without timeout_seconds",
    since: "0.19",
    note: "tries for 60 seconds instead of failing",
    applies: (request) => request.timeout_seconds === 0,
    asBefore() {
      throw new LndError("timeoutUnspecified");
    },
  }),
  change({
    method: lightning.methods.ListPayments,
    when: "without max_payments",
    since: "0.21",
    note: "returns 100 payments instead of all; page with index_offset",
    applies: (request) => request.max_payments === "0",
    asBefore: (request) => ({ ...request, max_payments: String(Number.MAX_SAFE_INTEGER) }),
  }),
];

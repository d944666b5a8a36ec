import type { WalletState } from "@leaderlab/lnd-sim";
import { lndStates } from "@leaderlab/lnd-timing";
import type { HeldState } from "../../model/check-report.ts";

/** How to start lnd so that it stays in a state. */
export interface HeldStart {
  /** The state that it reaches. */
  readonly reaches: WalletState;
  readonly flags: readonly string[];
  /** Whether it already has a wallet. Default: true. */
  readonly hasWallet?: false;
}

/** The flag that makes lnd unlock its wallet by itself. */
export const autoUnlockFlag = "--noseedbackup";
/** lnd serves once it has caught up with the chain. */
const serving = {
  reaches: "SERVER_ACTIVE",
  flags: [autoUnlockFlag, "--sim.synced-to-chain"],
} as const;
const heldIn = (state: WalletState): HeldStart => ({
  reaches: state,
  flags: [autoUnlockFlag, `--sim.hold-in=${state}`],
});

/**
 * How to start lnd for each state. Where something else answers in lnd's place, a serving node runs
 * behind it.
 */
export const heldStarts: { readonly [S in HeldState]: HeldStart } = {
  ...(Object.fromEntries(lndStates.map((state) => [state, heldIn(state)])) as {
    readonly [S in WalletState]: HeldStart;
  }),
  NON_EXISTING: { reaches: "NON_EXISTING", flags: [], hasWallet: false },
  LOCKED: { reaches: "LOCKED", flags: [] },
  SERVER_ACTIVE: serving,
  /** Longer than any run. */
  migrating: { reaches: "WAITING_TO_START", flags: ["--sim.migration-time=240h"] },
  syncing: { reaches: "SERVER_ACTIVE", flags: [autoUnlockFlag] },
  "tls-changed": serving,
  /** The delay equals Kubernetes' default probe timeout. */
  slow: { ...serving, flags: [...serving.flags, "--sim.rpc-delay=*:1000ms"] },
  "stopped-leader": serving,
  "nothing-listening": serving,
  hanging: serving,
  garbage: serving,
};

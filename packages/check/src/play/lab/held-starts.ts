import type { WalletState } from "@leaderlab/lnd-sim";
import { lndStates } from "@leaderlab/lnd-timing";
import type { HeldState } from "../../model/check-report.ts";

/** How lnd is started so that it stays in a state. */
export interface HeldStart {
  /** The state that it reaches. */
  readonly reaches: WalletState;
  readonly flags: readonly string[];
  /** Whether it already has a wallet; default: yes. */
  readonly hasWallet?: false;
}

/** lnd's flag for opening its wallet itself. */
export const opensItself = "--noseedbackup";
/** lnd serves once it has caught up with the chain. */
const serving = {
  reaches: "SERVER_ACTIVE",
  flags: [opensItself, "--sim.synced-to-chain"],
} as const;
const heldIn = (state: WalletState): HeldStart => ({
  reaches: state,
  flags: [opensItself, `--sim.hold-in=${state}`],
});

/** The start for each state. In those where lnd does not answer itself, it serves behind what does. */
export const heldStarts: { readonly [S in HeldState]: HeldStart } = {
  ...(Object.fromEntries(lndStates.map((state) => [state, heldIn(state)])) as {
    readonly [S in WalletState]: HeldStart;
  }),
  NON_EXISTING: { reaches: "NON_EXISTING", flags: [], hasWallet: false },
  LOCKED: { reaches: "LOCKED", flags: [] },
  SERVER_ACTIVE: serving,
  /** Longer than any run. */
  migrating: { reaches: "WAITING_TO_START", flags: ["--sim.migration-time=240h"] },
  syncing: { reaches: "SERVER_ACTIVE", flags: [opensItself] },
  "tls-changed": serving,
  /** As late as Kubernetes' timeout of a probe. */
  slow: { ...serving, flags: [...serving.flags, "--sim.rpc-delay=*:1000ms"] },
  "stopped-leader": serving,
  "nothing-listening": serving,
  hanging: serving,
  garbage: serving,
};

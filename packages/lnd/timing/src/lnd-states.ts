/** The properties of one wallet state. */
interface StateInfo {
  /** Its value in the lnrpc.WalletState enum. */
  readonly number: number;
  /**
   * The possible next states. There are no backward transitions, because a deposed leader exits.
   */
  readonly next: readonly string[];
  /** The contracts under which a node in this state receives traffic. */
  readonly traffic: readonly TrafficContract[];
  /** What clients can do, apart from querying the state. */
  readonly allows: "nothing" | "walletCreation" | "unlock" | "stop" | "everything";
}

/**
 * The states of lnd's wallet, in the order in which a node goes through them. A newly created
 * wallet is already unlocked, so LOCKED never follows NON_EXISTING in one process.
 *
 *     WAITING_TO_START ──► NON_EXISTING ──► UNLOCKED ──► RPC_ACTIVE ──► SERVER_ACTIVE
 *                     └──► LOCKED ─────────┘
 */
export const stateTable = {
  WAITING_TO_START: {
    number: 255,
    next: ["NON_EXISTING", "LOCKED"],
    traffic: [],
    allows: "nothing",
  },
  NON_EXISTING: { number: 0, next: ["UNLOCKED"], traffic: ["leader"], allows: "walletCreation" },
  LOCKED: { number: 1, next: ["UNLOCKED"], traffic: ["leader"], allows: "unlock" },
  UNLOCKED: { number: 2, next: ["RPC_ACTIVE"], traffic: ["leader"], allows: "stop" },
  RPC_ACTIVE: { number: 3, next: ["SERVER_ACTIVE"], traffic: ["leader"], allows: "everything" },
  SERVER_ACTIVE: { number: 4, next: [], traffic: ["leader", "serving"], allows: "everything" },
} as const satisfies { readonly [state: string]: StateInfo };

/** A state of lnd's wallet. */
export type LndState = keyof typeof stateTable;

/** All states, in the order in which a node goes through them. */
export const lndStates = Object.keys(stateTable) as readonly LndState[];

/** The name of a routing policy in `trafficContracts`. */
export type TrafficContract = (typeof trafficContracts)[number];

/**
 * Policies for which states receive traffic. `serving` allows only SERVER_ACTIVE, in which every
 * call works. `leader` allows everything except WAITING_TO_START, as in lnd's guide, so that the
 * leader's wallet can be unlocked through a proxy.
 */
export const trafficContracts = ["serving", "leader"] as const;

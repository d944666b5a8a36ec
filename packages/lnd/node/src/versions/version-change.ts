import type { LndRelease } from "@leaderlab/proto/lnd-history";

/** A change between lnd releases that an application or an operator can notice. */
export interface VersionChange {
  /**
   * The first release that has the change: `0.18.3`, or `0.19` for 0.19.0. A
   * backported change lists its first release on each branch, oldest first.
   */
  readonly since: readonly string[];
  /** The new behaviour, and the old one if it is not obvious. Empty if only a default has changed. */
  readonly summary: string;
  /** Whether nodes of earlier releases have the old behaviour. If not, all behave alike. */
  readonly isSimulated: boolean;
  /** The methods that the change affects, such as `lnrpc.Lightning.ListPayments`. */
  readonly methods?: readonly string[];
  /** The condition under which a request is affected. Without one, every request may be. */
  readonly when?: string;
  /** Whether the API history has the change too, so that `upgrade` reports it where it is used. */
  readonly isApiChange?: boolean;
  /** The defaults of flags in earlier releases. */
  readonly oldDefaults?: Readonly<Record<string, string>>;
  /** Feature bits that earlier releases lack, each with the bit that they have instead, if any. */
  readonly addsFeatures?: readonly (readonly [bit: number, oldBit?: number])[];
}

type Details = Omit<VersionChange, "since" | "summary" | "isSimulated">;
type Since = string | readonly string[];

/** Defines a change that `--sim.version` reproduces. */
export function simulated(since: Since, summary: string, details: Details = {}): VersionChange {
  return { since: [since].flat(), summary, isSimulated: true, ...details };
}

/** Defines a change that is only reported. */
export function notSimulated(since: Since, summary: string, details: Details = {}): VersionChange {
  return { ...simulated(since, summary, details), isSimulated: false };
}

function qualify(service: string): (...names: string[]) => string[] {
  return (...names) => names.map((name) => `${service}.${name}`);
}

/** Functions that return the full names of a service's methods. */
export const methodsOf = {
  lightning: qualify("lnrpc.Lightning"),
  router: qualify("routerrpc.Router"),
  invoices: qualify("invoicesrpc.Invoices"),
  walletKit: qualify("walletrpc.WalletKit"),
  chainNotifier: qualify("chainrpc.ChainNotifier"),
} as const;

/** Returns whether a release is at or after `since`, given as in `VersionChange.since`. */
export function isSince(release: LndRelease, since: readonly string[]): boolean {
  return since.some((text, index) => {
    const [, minor = 0, patch = 0] = text.split(".").map(Number);
    if (release.minor === minor) return release.patch >= patch;
    // A later branch that is listed separately did not inherit the change from this one.
    return release.minor > minor && index === since.length - 1;
  });
}

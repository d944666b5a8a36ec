/** The points that your app has passed since the lab started, or since `failAt`. */
export interface PointsStatus {
  /** Oldest first, and at most 1,000. */
  readonly passed: readonly string[];
  /** The point at which a fault is going to be injected. */
  readonly armed: string | null;
  /** The point at which it has been injected. */
  readonly failedAt: string | null;
}

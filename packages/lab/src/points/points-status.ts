/** The points that your app has passed since the lab started, or since `failAt`. */
export interface PointsStatus {
  /** Oldest first, and at most 1,000. */
  readonly passed: readonly string[];
  /** The point at which the leader is going to fail. */
  readonly armed: string | null;
  /** The point at which it has failed. */
  readonly failedAt: string | null;
}

/**
 * The identity behind a request: an authenticated user, an anonymous caller, or a caller with an
 * invalid token.
 */
export type Caller = KnownCaller | "anonymous" | "invalidToken";

/** An authenticated user. The name is empty for a client certificate without a common name. */
export interface KnownCaller {
  readonly userName: string;
  /** The auth revision at login. Requests are rejected once the auth store has a newer revision. */
  readonly authRevision: number;
}

/**
 * Returns whether a text mentions lnd. A port or a `/v1/` path is not enough, since other programs
 * use them too.
 */
export function mentionsLnd(text: string): boolean {
  return /(?<![a-z0-9])(lnd|lncli)(?![a-z0-9])|\/v1\/state\b/i.test(text);
}

/** Returns whether a text mentions lnd, lncli or `/v1/state`. A port number is not enough. */
export function mentionsLnd(text: string): boolean {
  return /(?<![a-z0-9])(lnd|lncli)(?![a-z0-9])|\/v1\/state\b/i.test(text);
}

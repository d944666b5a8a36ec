/** Whether a text is about lnd. A port, or a path that begins with `/v1/`, is no proof: others have these too. */
export function mentionsLnd(text: string): boolean {
  return /(?<![a-z0-9])(lnd|lncli)(?![a-z0-9])|\/v1\/state\b/i.test(text);
}

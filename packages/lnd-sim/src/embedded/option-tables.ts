/** The options that `startLnd` and `startNetwork` have in common. */
export const nodeOptionTable = {
  version: true,
  clock: true,
  seed: true,
  flags: true,
  history: { maxMessages: true, maxBytes: true },
} as const;

/** Which defences against a split brain a cluster has. */
export interface Safeguards {
  readonly fence: boolean;
  readonly watchdog: boolean;
}

/** Reads the safeguards of a scenario or a lab. One that is not set is off. */
export function getSafeguards({
  fence = false,
  watchdog = false,
}: { readonly [Name in keyof Safeguards]?: boolean | undefined } = {}): Safeguards {
  return { fence, watchdog };
}

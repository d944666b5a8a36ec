/** Returns whether an image is lnd's own, whose entrypoint is `lnd` and which adds no options. */
export function isOfficialImage(image = ""): boolean {
  return /(?:^|\/)lightninglabs\/lnd(?:-debug)?(?:[:@]|$)/.test(image);
}

/** The version of lnd in an image. Its major version is 0. */
export interface ImageVersion {
  readonly minor: number;
  readonly patch: number | undefined;
}

/** Reads lnd's version from a tag such as `v0.18.5-beta`. Other images must say `beta`, since they may have their own numbering. */
export function parseImageVersion(image = ""): ImageVersion | undefined {
  const [, minor, patch, beta] =
    /:v?0\.(\d{1,2})(?:\.(\d{1,2}))?(-beta)?(?![\d.])[^/]*$/.exec(image) ?? [];
  if (minor === undefined || (beta === undefined && !isOfficialImage(image))) return undefined;
  return { minor: Number(minor), patch: patch === undefined ? undefined : Number(patch) };
}

/**
 * Completes a container's command with its image's entrypoint. The entrypoint of a third-party image
 * is unknown, and is assumed to pass flags on to lnd.
 */
export function withImageEntrypoint(
  image: string | undefined,
  argv: readonly string[],
  hasEntrypoint: boolean,
): { readonly argv: readonly string[]; readonly isPartial: boolean } {
  if (hasEntrypoint) return { argv, isPartial: false };
  const [first = "-"] = argv;
  const isOfficial = isOfficialImage(image);
  const isCommand = !isOfficial && !first.startsWith("-");
  return { argv: isCommand ? argv : ["lnd", ...argv], isPartial: !isOfficial };
}

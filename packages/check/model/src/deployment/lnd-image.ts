/** Returns whether an image is lnd's own, whose entrypoint is `lnd` and which adds no options. */
export function isOfficialImage(image = ""): boolean {
  return /(?:^|\/)lightninglabs\/lnd(?:-debug)?(?:[:@]|$)/.test(image);
}

/** Splits an image reference. The name leaves out the registry and the namespace. */
function splitImage(image: string) {
  const [reference = "", digest] = image.split("@");
  const [name = "", tag = "latest"] = reference.replace(/.*\//, "").split(":");
  return { name, tag, digest };
}

/**
 * Returns whether two references may be different images. A digest overrides the tag, and an image
 * with the same name and tag in another registry counts as a mirror.
 */
export function mayBeOtherImage(first: string, second: string): boolean {
  const [a, b] = [splitImage(first), splitImage(second)];
  if (a.digest !== undefined || b.digest !== undefined) return a.digest !== b.digest;
  return a.name !== b.name || a.tag !== b.tag;
}

/** The version of lnd in an image. Its major version is 0. */
export interface ImageVersion {
  readonly minor: number;
  readonly patch: number | undefined;
  /** The suffix of a release candidate, such as `rc2`. */
  readonly candidate?: string | undefined;
}

/** Formats a version as `0.21`, `0.21.8` or `0.22.0-rc2`. */
export function formatImageVersion({ minor, patch, candidate }: ImageVersion): string {
  return `0.${minor}${patch === undefined ? "" : `.${patch}`}${candidate ? `-${candidate}` : ""}`;
}

/**
 * Reads lnd's version from a tag such as `v0.18.5-beta`, or from lndinit's `v0.1.33-beta-lnd-v0.20.0-beta`.
 * Returns undefined if the tag may be another program's version, as for litd, which embeds lnd.
 */
export function parseImageVersion(image = ""): ImageVersion | undefined {
  const { name, tag } = splitImage(image);
  const lndSuffix = /(?:^|[-_])lnd[-_]?(v?0\..*)/.exec(tag)?.[1];
  const [, minor, patch, beta, candidate] = versionPattern.exec(lndSuffix ?? tag) ?? [];
  // Third-party images may have their own version numbers, so require lnd's `-beta` suffix.
  const isRebuild = lndBuildName.test(name) && beta !== undefined;
  const isLndVersion = lndSuffix !== undefined || isOfficialImage(image) || isRebuild;
  if (minor === undefined || !isLndVersion) return undefined;
  return {
    minor: Number(minor),
    patch: patch === undefined ? undefined : Number(patch),
    candidate,
  };
}

const versionPattern = /^v?0\.(\d{1,2})(?:\.(\d{1,2}))?(-beta)?(?!\.?\d)(?:[-.](rc\d*))?/;

/** Matches names such as `lnd` and `docker-lnd`, but not tools such as `lndinit`, `lnd-init` and `lndmon`. */
const lndBuildName =
  /(?:^|[-_.])lnd(?:$|[-_.](?!init|mon|hub|exporter|backup|unlock|operator|sidecar))/;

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

import type { ApiUsage, ApiUse } from "@leaderlab/lnd-lightning";
import {
  describeRollback,
  isSince,
  type LndRelease,
  type VersionChange,
  versionChanges,
} from "@leaderlab/lnd-node/release";

/** A change between the two versions that is not tied to a call. */
export interface OtherChange {
  readonly since: string;
  readonly note: string;
  readonly isSimulated: boolean;
}

/** The two releases of an upgrade. */
export interface UpgradePath {
  readonly from: LndRelease;
  readonly to: LndRelease;
}

function listChanges({ from, to }: UpgradePath): readonly VersionChange[] {
  return Object.values(versionChanges).filter(
    ({ since }) => isSince(to, since) && !isSince(from, since),
  );
}

/** Returns the release that brought a change to the new version's branch. */
function findRelease({ since }: VersionChange, { to }: UpgradePath): string {
  return since.findLast((version) => isSince(to, [version])) ?? "";
}

/**
 * Adds the changes that may affect any call to a method that the program used. The node reports
 * those that depend on the request, of which only the ones on this path remain.
 */
export function withMethodChanges(usage: ApiUsage, path: UpgradePath): ApiUsage {
  const changes = listChanges(path);
  const reported = usage.uses.flatMap((use) => {
    if (use.kind !== "behaviour") return use;
    // A backported change has a different first release on each branch.
    const change = changes.find(({ summary }) => summary === use.note);
    return change ? { ...use, versions: { changed: findRelease(change, path) } } : [];
  });
  const uses = changes.flatMap((change) => {
    const { methods = [], when, summary: note, isSimulated } = change;
    if (when !== undefined) return [];
    const versions = { changed: findRelease(change, path) };
    return (usage.methods ?? [])
      .filter(({ name }) => methods.includes(name))
      .map(
        ({ name, calls: count }): ApiUse => ({
          kind: "behaviour",
          name,
          count,
          versions,
          note,
          ...(!isSimulated && { isSimulated }),
        }),
      );
  });
  return { ...usage, uses: [...reported, ...uses] };
}

/** Lists the changes that no call reveals, such as those to the election and to operations. */
export function listOtherChanges(path: UpgradePath): readonly OtherChange[] {
  const changes = listChanges(path)
    .filter(
      ({ methods, summary, isApiChange }) =>
        methods === undefined && summary !== "" && !isApiChange,
    )
    .map((change) => ({
      since: findRelease(change, path),
      note: change.summary,
      isSimulated: change.isSimulated,
    }));
  return [...changes, ...warnOfRollback(path)];
}

/** Says what the old release does on the upgraded database, if the upgrade changes that. */
function warnOfRollback({ from, to }: UpgradePath): readonly OtherChange[] {
  const consequence = describeRollback({ older: from, newer: to });
  if (consequence === undefined) return [];
  const since = to.version;
  const note = `Assume that there is no rollback. Once ${since} has used the database, a node with ${from.version} ${consequence}. For a cluster, follow docs/guides/upgrade-a-cluster.md.`;
  return [{ since, note, isSimulated: false }];
}

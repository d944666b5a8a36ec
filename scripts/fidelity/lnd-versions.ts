import { electionChanges } from "../../packages/lnd-node/src/versions/election-changes.ts";
import type { VersionChange } from "../../packages/lnd-node/src/versions/version-change.ts";
import { bulletList, groupBy } from "../reference/markdown.ts";

/** Renders the changes between lnd releases that concern the election. */
export function renderLndVersions(): string {
  const election = Object.values(electionChanges).filter(({ isSimulated }) => isSimulated);
  return `Choose a version from 0.17 to 0.21 with \`up --lnd-version\`, \`startLab({ lndVersion })\`, \`--sim.version\` or a scenario's \`lndVersion\`.
You can name a patch release, such as 0.18.2. A version without a patch number means 0.17.5, 0.18.5, 0.19.3, 0.20.1 or 0.21.0.
The facts come from lnd's release notes and source; no old release was run. \`lncli\` and the database's format are those of master in every version.

A method that a version lacks fails with UNIMPLEMENTED, and its REST route with 404, or 501 if the path exists with another verb.
An unknown request field is ignored, except in a JSON body (400), and newer response fields are left out. An unknown flag stops the start.

[\`leaderlab upgrade\`](guides/upgrade.md) lists the changes between two versions that affect your program's calls, or how you run lnd.
\`leaderlab lnd --sim.version=0.18.2 --help\` lists a version's flags and defaults. The full data is in leaderlab's repository, in
\`packages/lnd-node/src/versions\` and \`packages/proto/protos/lnd-api-history.tsv\`.

### Changes to leader election

${renderChanges(election)}

### Changes that are not simulated

Some changes are not simulated, such as those to the sweeper, gossip and the database. \`upgrade\` marks them, so that you can check them yourself.
In a cluster, note that a new release can migrate the database at its first start. An older standby that is elected afterwards finds a newer database.
On SQLite and Postgres, a channel that 0.21 closed looks open to older versions.`;
}

function renderChanges(changes: readonly VersionChange[]): string {
  const releases = groupBy(changes, ({ since }) => since.join(", ")).toSorted(([a], [b]) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  return bulletList(
    releases.map(
      ([since, group]) =>
        `**${since}**\n${group.map(({ summary }) => `  - ${summary}`).join("\n")}`,
    ),
  );
}

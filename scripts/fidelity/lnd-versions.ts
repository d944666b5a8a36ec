import { parseLndRelease } from "../../packages/lnd-node/src/config/lnd-release.ts";
import {
  databaseChanges,
  getDatabaseFormat,
} from "../../packages/lnd-node/src/versions/database-changes.ts";
import { electionChanges } from "../../packages/lnd-node/src/versions/election-changes.ts";
import type { VersionChange } from "../../packages/lnd-node/src/versions/version-change.ts";
import { bulletList, groupBy, table } from "../reference/markdown.ts";

/** Renders the changes between lnd releases that concern the election. */
export function renderLndVersions(): string {
  const election = Object.values(electionChanges).filter(({ isSimulated }) => isSimulated);
  return `Choose a version from 0.17 to 0.21 with \`up --lnd-version\`, \`startLab({ lndVersion })\`, \`--sim.version\` or a scenario's \`lndVersion\`.
You can name a patch release, such as 0.18.2. A version without a patch number means 0.17.5, 0.18.5, 0.19.3, 0.20.1 or 0.21.0.
The facts come from lnd's release notes, and up to 0.21.2 also from its source. How a release treats a newer database was also seen on 0.20.3, 0.21.1 and 0.21.2. \`lncli\` and the database's format are those of master in every version.

A method that a version lacks fails with UNIMPLEMENTED, and its REST route with 404, or 501 if the path exists with another verb.
An unknown request field is ignored, except in a JSON body (400), and newer response fields are left out. An unknown flag stops the start.

[\`leaderlab upgrade\`](guides/upgrade.md) lists the changes between two versions that affect your program's calls, or how you run lnd.
\`leaderlab lnd --sim.version=0.18.2 --help\` lists a version's flags and defaults. The full data is in leaderlab's repository, in
\`packages/lnd-node/src/versions\` and \`packages/proto/protos/lnd-api-history.tsv\`.

### Changes to leader election

${renderChanges(election)}

### The database across releases

A node opens the shared database only once it is elected, so a standby with an older release looks healthy until then.

${renderDatabaseFormats()}

${renderChanges(Object.values(databaseChanges).filter(({ summary }) => summary !== ""))}

No data is migrated or renumbered in the simulation. A node that opens a database which a newer release has used does this:

| the database | real lnd | the simulated node |
|---|---|---|
| records a higher version than the node's | exits with code 1 and \`channel db cannot revert to prior version\`, at every election | does the same, with the exceptions below |
| records no version | serves, but can lack what the newer release migrated. With native SQL, 0.20.3 lacked the payments of 0.21.1, and paid a keysend twice. | serves with all the data, and reports what is not simulated |

The report is a warning in the node's log, a \`notSimulated\` event on the timeline, and a line in a scenario's result.
Because \`0.21\` means 0.21.0, which leaves a new database without a version, name 0.21.2 or later to see the exit. The default, master, records the version too.

In two cases, an older release opens the database although the real one would exit, and reports that in the same way:

- No node that has led since the lab or cluster started still runs the newer release. So you can give a peer, a single node or a whole lab any version, and a stored lab always starts.
- leaderlab 0.9.0 or earlier created the database.

### Changes that are not simulated

Some changes are not simulated, such as those to the sweeper, gossip and the migrations of the database. \`upgrade\` marks them, so that you can check them yourself.`;
}

const whenRecorded = { onCreation: "in a new database", never: "no", always: "at every start" };

function renderDatabaseFormats(): string {
  const changed = Object.values(databaseChanges).flatMap((change) =>
    "format" in change ? change.since : [],
  );
  const rows = ["0.17", ...changed].map((since) => {
    const first = since.split(".").length === 2 ? `${since}.0` : since;
    const { channelDbVersion, addsVersion, sqlData } = getDatabaseFormat(parseLndRelease(first));
    return [first, `${channelDbVersion}`, whenRecorded[addsVersion], sqlData.join(", ") || "–"];
  });
  return table(["from", "database version", "adds a missing version", "data in native SQL"], rows);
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

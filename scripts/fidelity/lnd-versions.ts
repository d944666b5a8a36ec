import { recommendedReleases } from "@leaderlab/lnd-timing";
import { parseLndRelease } from "../../packages/lnd/node/src/config/lnd-release.ts";
import {
  databaseChanges,
  getDatabaseFormat,
} from "../../packages/lnd/node/src/versions/database-changes.ts";
import { table } from "../reference/markdown.ts";

/** Renders how to choose a release of lnd, and how releases treat each other's databases. */
export function renderLndVersions(): string {
  return `The default is ${recommendedReleases.lnd}, the release that [we recommend](guides/upgrade-a-cluster.md#choose-the-release). Choose any release from 0.17 to 0.21, or master of August 2026, with \`up --lnd-version\`, \`startLab({ lndVersion })\`, \`--sim.version\` or a scenario's \`lndVersion\`.
A version without a patch number means 0.17.5, 0.18.5, 0.19.3, 0.20.1 or 0.21.0.
\`lncli\` and the database's format are those of master in every version.

A method that a version lacks fails with UNIMPLEMENTED, and its REST route with 404, or 501 if the path exists with another verb.
An unknown request field is ignored, except in a JSON body (400), and newer response fields are left out. An unknown flag stops the start.

[\`leaderlab upgrade\`](guides/upgrade.md) lists the changes between two versions, and marks those that are not simulated, such as changes to the sweeper and to gossip.
\`leaderlab lnd --sim.version=0.18.2 --help\` lists a version's flags and defaults.

The election changed most in 0.18.3. Older releases have a default TTL of 60 s and no leader check, so a deposed leader never steps down. They also wait for etcd without a limit when they resign, and accept only one address in \`db.etcd.host\`.

### The database across releases

Releases store their data differently, as this table shows. For a real cluster, see [Upgrade lnd in a cluster](guides/upgrade-a-cluster.md).

${renderDatabaseFormats()}

No data is migrated or renumbered in the simulation. Like [real lnd](guides/upgrade-a-cluster.md#if-an-older-node-is-elected), a node exits with code 1 if its database records a higher version than its own. To see that, let master, or 0.21.2 or later, lead first.

If the database records no version, an older node serves with all the data, whereas a real one can lack what the newer release migrated. The node reports that in its log, in a \`notSimulated\` event, and in a scenario's result.

In two cases, an older release opens the database although the real one would exit, and reports that in the same way:

- No node that has led since the lab or cluster started still runs the newer release. So you can give a peer, a single node or a whole lab any version, and a stored lab always starts.
- leaderlab 0.9.0 or earlier created the database.`;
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

import {
  getRelease,
  latestRelease,
  lndReleases,
} from "../../packages/lnd/node/src/config/lnd-release.ts";
import {
  databaseChanges,
  getDatabaseFormat,
} from "../../packages/lnd/node/src/versions/database-changes.ts";
import { table } from "../reference/markdown.ts";

/** Renders how to choose a release of lnd, and how releases treat each other's databases. */
export function renderLndVersions(): string {
  return `**Choose the release that you deploy**, which \`lncli version\` prints. The default is ${latestRelease.version}, the newest. Pass any release since ${lndReleases[0]?.version} to \`up --lnd-version\`, \`startLab({ lndVersion })\`, \`--sim.version\` or a scenario's \`lndVersion\`, or set \`LEADERLAB_LND_VERSION\`.
A minor version means its latest patch, so 0.21 is ${getRelease("0.21").version}. A [stored lab](reference/lab.md) keeps its release until you choose another. For a newer release than leaderlab knows, [run the real program](guides/real-lab.md).

A method that a version lacks fails with UNIMPLEMENTED, and newer fields are left out of its responses. An unknown flag stops the start.
[\`leaderlab upgrade\`](guides/upgrade.md) lists the changes between two versions, and marks those that are not simulated.

The election changed most in 0.18.3. Older releases have a default TTL of 60 s and no leader check, so a deposed leader never steps down. They also wait for etcd without a limit when they resign, and accept only one address in \`db.etcd.host\`.

### The database across releases

A node exits on a newer release's database or wallet [as real lnd does](guides/upgrade-a-cluster.md#if-an-older-node-is-elected), but in a lab only while its releases are mixed. Once the nodes that wrote the newer data have been given an older release too, the lab opens that data. So you can give a whole lab any version, and a stored lab always starts.

Unlike lnd, a simulated 0.21 collects every payment that 0.22 has released. It also exits on a wallet that 0.22 has created if it has \`--wallet-unlock-allow-create\`, as a lab's nodes do.

No data is migrated in the simulation. So if an older node does open a newer release's database, it serves with all the data, whereas a real one can lack some. The node reports that in its log, and in a \`notSimulated\` event.`;
}

const whenRecorded = { onCreation: "in a new database", never: "no", always: "at every start" };

/** Renders the releases that changed what a database records. */
export function renderDatabaseFormats(): string {
  const changed = Object.values(databaseChanges).flatMap((change) =>
    "format" in change ? change.since : [],
  );
  const rows = ["0.17", ...changed].map((since) => {
    const first = since.split(".").length === 2 ? `${since}.0` : since;
    const { channelDbVersion, addsVersion, sqlData } = getDatabaseFormat(getRelease(first));
    return [first, `${channelDbVersion}`, whenRecorded[addsVersion], sqlData.join(", ") || "–"];
  });
  return table(["from", "database version", "adds a missing version", "data in native SQL"], rows);
}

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
  return `The default is ${latestRelease.version}, the newest release. Choose any release since ${lndReleases[0]?.version} with \`up --lnd-version\`, \`startLab({ lndVersion })\`, \`--sim.version\` or a scenario's \`lndVersion\`.
A minor version means its latest patch, so 0.21 is ${getRelease("0.21").version}. A [stored lab](reference/lab.md) keeps its release until you choose another.

A method that a version lacks fails with UNIMPLEMENTED, and newer fields are left out of its responses. An unknown flag stops the start.
[\`leaderlab upgrade\`](guides/upgrade.md) lists the changes between two versions, and marks those that are not simulated.

The election changed most in 0.18.3. Older releases have a default TTL of 60 s and no leader check, so a deposed leader never steps down. They also wait for etcd without a limit when they resign, and accept only one address in \`db.etcd.host\`.

### The database across releases

Releases store their data differently:

${renderDatabaseFormats()}

Like [real lnd](guides/upgrade-a-cluster.md#if-an-older-node-is-elected), a node exits if its database records a higher version than its own. To see that, let 0.21.2 or later lead first.
In a lab, a node refuses a newer database or wallet only if a node that has led since the lab started still runs the newer release. So you can give a whole lab any version, and a stored lab always starts.

lnd 0.21 serves on 0.22's database, whether it has key-value tables or native SQL, with these limits:

| what 0.22 left behind | what 0.21 does |
|---|---|
| a [released](reference/payments.md#receive-a-payment) invoice | It gets the money, even of a kept payment. \`LookupInvoice\`, and each page of \`ListInvoices\` with that invoice, fail with \`unknown invoice state Unknown\`, and \`pending_only\` omits it. The invoice is settled when 0.22 leads again. |
| a wallet that it created, unless that is in a local file | It exits with \`wallet does not exist\`, or waits in \`NON_EXISTING\` if it has no password file. Unlike lnd, it also exits with \`--wallet-unlock-allow-create\`, which a lab's nodes have. |

To see the first, start a lab on 0.21, and let a node with 0.22 lead. Pay with \`--no-collect\`, and fail over.
A simulated 0.21 collects every released payment, whereas a real one cannot if 0.22 had yet to send the preimage to the peer.

No data is migrated in the simulation. So if an older node does open a newer release's database, it serves with all the data, whereas a real one can lack some. The node reports that in its log, and in a \`notSimulated\` event.`;
}

const whenRecorded = { onCreation: "in a new database", never: "no", always: "at every start" };

function renderDatabaseFormats(): string {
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

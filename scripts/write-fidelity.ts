/**
 * Generates the two pages that list where leaderlab differs from the real programs: docs/fidelity.md
 * has what can change a test's outcome, and a page in test/conformance has the rest. Methods, flags
 * and versions come from the code, and the rest from fidelity/*-differences.ts. `npm run gen` runs
 * this script, and test/fidelity.test.ts fails if a page is stale.
 */

import { writeFileSync } from "node:fs";
import { lndCosts } from "@leaderlab/lnd-timing";
import { flagTable } from "../packages/etcd/server/src/command/config/flag-table.ts";
import { latestRelease } from "../packages/lnd/node/src/config/lnd-release.ts";
import { renderComparisons, renderRecordedDifferences } from "./fidelity/comparisons.ts";
import { renderDifferences, renderRankedDifferences } from "./fidelity/differences.ts";
import { electionDifferences, etcdDifferences } from "./fidelity/etcd-differences.ts";
import { findRefusedEtcdMethods } from "./fidelity/etcd-methods.ts";
import {
  bitcoindDifferences,
  channelDifferences,
  lndDifferences,
  paymentDifferences,
} from "./fidelity/lnd-differences.ts";
import { renderIgnoredFields, renderLndMethods } from "./fidelity/lnd-methods.ts";
import { renderDatabaseFormats, renderLndVersions } from "./fidelity/lnd-versions.ts";
import { mainDifferences } from "./fidelity/main-differences.ts";
import { minorDifferences } from "./fidelity/minor-differences.ts";
import { realLabDifferences } from "./fidelity/real-lab-differences.ts";
import { kubernetesModel, scenarioDifferences } from "./fidelity/scenario-differences.ts";
import { mapLinks } from "./manual/markdown.ts";
import { codeList, generatedBy } from "./reference/markdown.ts";

const minorPage = "test/conformance/minor-differences.md";

/** Each generated page, with the function that returns its text. */
export const fidelityPages = {
  "docs/fidelity.md": renderFidelity,
  [minorPage]: renderMinorDifferences,
};

async function renderFidelity(): Promise<string> {
  const refusedMethods = await findRefusedEtcdMethods();
  const exceptions = refusedMethods.length === 0 ? "" : `, except ${codeList(refusedMethods)}`;
  const refusedFlags = flagTable
    .filter(([, , , effect]) => effect === "refused")
    .map(([name]) => `--${name}`);
  return `# Fidelity

${generatedBy("write-fidelity.ts")}

leaderlab imitates etcd 3.6.16, lnd ${latestRelease.version} (you can choose [another version](#lnd-versions)) and Bitcoin Core 30. Our lnd only models the Lightning protocol and the chain: **[run your tests on real lnd](guides/real-lab.md) before you move real funds.**

This page lists what is refused, and the known differences that can change a test's outcome. There will be others. In the repository, \`${minorPage}\` has the minor ones, such as framing, wording and exact fees.

## The differences that matter most

In each of these, the lab is more forgiving than reality. Those that can cost money come first.

${renderRankedDifferences(mainDifferences)}

## lnd

${renderDifferences(lndDifferences)}

### Startup costs

Nodes in labs and tests start much faster than lnd. To slow one to lnd's speed, give it the flag \`--sim.kdf-time=2.4s\`. Nodes are already that slow in \`timing\`, \`check\`, \`sim\`, scenarios from version 2 on, and \`leaderlab lnd\` with leader election.

Such a node calls its database as often as lnd does: ${lndCosts.takeover.slowest.roundTrips.toLocaleString("en")} times in a takeover of 0.22, one call after the other. With a round trip of 1 ms, that takeover lasts 5 s, and one of an older release 3 s.

### Payments

${renderDifferences(paymentDifferences)}

### Channels

${renderDifferences(channelDifferences)}

### lnd methods

${renderLndMethods()}

## bitcoind

${renderDifferences(bitcoindDifferences)}

## etcd

Every method of the v3 API is served${exceptions}.

${renderDifferences(etcdDifferences)}

## Election library

\`leaderlab/election\` follows Go's \`clientv3/concurrency\`.

${renderDifferences(electionDifferences)}

## Flags

Every flag of etcd and lnd is parsed. \`leaderlab etcd\` and \`leaderlab lnd\` mark those without effect in \`--help\`, and print a notice if you set one.
etcd refuses ${codeList(refusedFlags)}.

## A lab on real lnd

${renderDifferences(realLabDifferences)}

## Scenarios

${renderDifferences(scenarioDifferences)}

## Kubernetes

\`check\` simulates Kubernetes, and never contacts a cluster. The model follows recordings of Kubernetes 1.34.3 with containerd 1.7.24. Other versions, CRI-O and Docker were not recorded.

${renderDifferences(kubernetesModel)}

## lnd versions

${renderLndVersions()}

## Comparisons with the real programs

${renderComparisons()}
`;
}

async function renderMinorDifferences(): Promise<string> {
  const sections = Object.entries(minorDifferences).map(
    ([heading, differences]) => `## ${heading}\n\n${renderDifferences(differences)}`,
  );
  const text = `# Minor differences

${generatedBy("write-fidelity.ts")}

These known differences from the real programs are unlikely to change a test's outcome. They add to those in [Fidelity](fidelity.md).
Some errors are also worded differently, and errors and logs mask passwords.

${sections.join("\n\n")}

## How streams end

| after SIGTERM | streams |
|---|---|
| status OK | \`SubscribeInvoices\`, \`SubscribeSingleInvoice\`, \`SubscribeTransactions\`, \`OpenChannel\`, \`CloseChannel\`, and those of channels, peers, the graph and backups |
| an error | \`SendPaymentV2\` and \`TrackPaymentV2\` unless they have sent the outcome, \`TrackPayments\`, \`SubscribeHtlcEvents\`, \`HtlcModifier\`, and the chain notifier's |
| the connection closes | the others, and every stream after a kill |

## Calls to the database

A node with lnd's startup costs calls its database as often as lnd does, one call after the other. We counted those calls with a proxy between etcd and lnd without channels, and left out background calls:

| | calls in 0.22 | calls before | key derivation |
|---|---|---|---|
| a takeover, from the election to SERVER_ACTIVE | ${lndCosts.takeover.slowest.roundTrips.toLocaleString("en")} | ${lndCosts.takeover.fastest.roundTrips} | 2.4 s |
| the first start, which creates the wallet | about 900 | about 900 | 7.2 s |
| a shutdown, from SIGTERM to the resignation | ${lndCosts.stopRoundTrips}; real lnd makes 25 | ${lndCosts.stopRoundTrips} | none |

## Ignored fields of lnd

${renderIgnoredFields()}

## lnd's database formats

${renderDatabaseFormats()}

## Other recorded differences of lnd

We found these by replaying calls that we had recorded on real lnd.

${renderRecordedDifferences()}
`;
  return mapLinks(text, (file) => `../../docs/${file}`);
}

if (import.meta.main) {
  for (const [page, render] of Object.entries(fidelityPages)) {
    writeFileSync(new URL(`../${page}`, import.meta.url), await render());
  }
}

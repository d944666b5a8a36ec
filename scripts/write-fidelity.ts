/**
 * Generates docs/fidelity.md, which lists where leaderlab differs from the real programs. Methods,
 * flags and versions come from the code, and the rest from fidelity/*-differences.ts. `npm run gen`
 * runs this script, and test/fidelity.test.ts fails if the page is stale.
 */

import { writeFileSync } from "node:fs";
import { recommendedReleases } from "@leaderlab/lnd-timing";
import { flagTable } from "../packages/etcd/server/src/command/config/flag-table.ts";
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
import { renderLndMethods } from "./fidelity/lnd-methods.ts";
import { renderLndVersions } from "./fidelity/lnd-versions.ts";
import { mainDifferences } from "./fidelity/main-differences.ts";
import { kubernetesModel, scenarioDifferences } from "./fidelity/scenario-differences.ts";
import { codeList, generatedBy } from "./reference/markdown.ts";

const page = new URL("../docs/fidelity.md", import.meta.url);

/** Renders the page as Markdown. */
export async function renderFidelity(): Promise<string> {
  const refusedMethods = await findRefusedEtcdMethods();
  const exceptions = refusedMethods.length === 0 ? "" : `, except ${codeList(refusedMethods)}`;
  const refusedFlags = flagTable
    .filter(([, , , effect]) => effect === "refused")
    .map(([name]) => `--${name}`);
  return `# Fidelity

${generatedBy("write-fidelity.ts")}

leaderlab imitates etcd 3.6.16, lnd ${recommendedReleases.lnd} (you can choose [another version](#lnd-versions)) and Bitcoin Core 30. This page lists the known
differences, and there will be others. Some errors are worded differently, and errors and logs [mask passwords](reference/troubleshooting.md#secrets-in-errors). Our lnd only models the
Lightning protocol and the chain: **test against a real lnd before you move real funds.**

## The differences that matter most

In each of these, the lab is more forgiving than reality. Those that can cost money come first.

${renderRankedDifferences(mainDifferences)}

The rest of this page is for reference:

- Developing an app: [lnd](#lnd), [payments](#payments), [channels](#channels), [bitcoind](#bitcoind), [methods](#lnd-methods), [flags](#flags), [versions](#lnd-versions)
- Testing a cluster: [etcd](#etcd), [the election library](#election-library), [scenarios](#scenarios), [Kubernetes](#kubernetes)
- [Comparisons with the real programs](#comparisons-with-the-real-programs)

## lnd

${renderDifferences(lndDifferences)}

### Startup costs

A simulated node that starts as slowly as lnd makes as many database calls as lnd 0.21.99 does without channels, apart from its background calls. That holds on etcd and Postgres, and in every version.

| | calls in a row | key derivation |
|---|---|---|
| a takeover, from the election to SERVER_ACTIVE | 537 | 2.4 s |
| the first start, which creates the wallet | about 900 | 7.2 s |
| a shutdown, from SIGTERM to the resignation | 17 | none |

A takeover writes, so it fails under NOSPACE. A node that starts quickly, as in a lab or with \`--sim.kdf-time=0s\`, skips most of the reads if its database answers within 5 ms.

Version 2 scenarios make every call. \`sim\`, \`check\`, \`timing\` and the view ["Your cluster"](reference/worst-cases.md#your-cluster) replace most reads with a delay, which leaves out the time that etcd needs to reach a quorum.
\`rpcError\` and \`rpcDelay\` can miss those reads, and in \`sim\` and \`check\` a starting node notices a fault only after the delay.

### How streams end

| after SIGTERM | streams |
|---|---|
| status OK | \`SubscribeInvoices\`, \`SubscribeSingleInvoice\`, \`SubscribeTransactions\`, \`OpenChannel\`, \`CloseChannel\`, and those of channels, peers, the graph and backups |
| an error | \`SendPaymentV2\` and \`TrackPaymentV2\` unless they have sent the outcome, \`TrackPayments\`, \`SubscribeHtlcEvents\`, \`HtlcModifier\`, and the chain notifier's |
| the connection closes | the others, and every stream after a kill |

Real lnd sometimes exits before it has sent a stream's last frame. Ours always sends it, so test your app with \`kill\` too.

### Payments

${renderDifferences(paymentDifferences)}

### Channels

${renderDifferences(channelDifferences)}

### Other recorded differences

We found these by replaying calls that we had recorded on real lnd.

${renderRecordedDifferences()}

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

if (import.meta.main) writeFileSync(page, await renderFidelity());

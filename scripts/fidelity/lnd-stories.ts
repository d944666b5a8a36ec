import { knownDifferences } from "../../test/conformance/stories/known-differences.ts";
import { readRecording } from "../../test/conformance/stories/recording.ts";
import { stories } from "../../test/conformance/stories/stories.ts";
import { bulletList } from "../reference/markdown.ts";

/** Renders how many steps of some stories are equal, and why the others differ. A test checks both. */
function renderResults(names: readonly string[]): string {
  const differences = names.flatMap((name) => knownDifferences[name] ?? []);
  const total = names.flatMap((name) => readRecording(name)).length;
  const equal = total - differences.flatMap(({ steps }) => steps).length;
  return `In ${names.length} stories, **${equal.toLocaleString("en")} of ${total.toLocaleString("en")} steps are equal.** The others differ for these reasons:

${bulletList(differences.map(({ reason }) => reason))}`;
}

/** Renders the results of the recorded stories, and of the comparisons that were made blind. */
export function renderLndStories(): string {
  const names = Object.keys(knownDifferences);
  const isOfBitcoind = (name: string) => stories[name]?.programs === "bitcoind";
  return `A story is a sequence of calls, recorded on real programs and replayed on leaderlab. A step is equal if its status, error
text and every field match, apart from random values and times. The simulator was corrected with these recordings, so they give no error rate; the [blind comparisons](#blind-comparisons) come closer.

### Stories of lnd

Each runs on three nodes, with btcd or bitcoind as their backend. ${renderResults(names.filter((name) => !isOfBitcoind(name)))}

### Stories of bitcoind

They call the JSON-RPC and \`bitcoin-cli\` of Bitcoin Knots 29.4 with \`-corepolicy=1\`, **not Bitcoin Core**. ${renderResults(names.filter(isOfBitcoind))}

### Blind comparisons

These are the first figures of leaderlab 0.9.0 against lnd 0.21.2 and Knots 29.4, before any correction. The generator of the random sequences was written without reading the simulator. The last column is model-labelled.

| calls | equal steps | the others |
|---|---|---|
| random sequences of everyday calls to lnd | 1,247 of 1,301 (95.8 %) | None would mislead an app. Real lnd agreed with itself in 483 of 500. |
| the same with streams, closes, PSBTs and other flags | 1,419 of 1,563 (90.8 %) | Four kinds of difference would mislead an app. |
| lnd on chain | 222 of 247 (89.9 %) | 11 were errors of the lab, 13 cosmetic, and 1 refused as not simulated. |
| bitcoind and bitcoin-cli | 294 of 453 (64.9 %) | 21 were errors of the lab, 49 documented, 37 cosmetic, 17 refused as not simulated, and 35 put down to Knots or its version. |

After the corrections, five new random sequences on lnd 0.21.2 had **1,099 of 1,103 equal steps (99.6 %)** in their first run. They add restarts, force closes, parallel channels and native SQL, but were not written blind, and they leave out what depends on lnd's timing.
Two steps differed in the \`errors\` of ListPeers. The other two were errors of the lab, a missing HTLC event and an error text, which are corrected.`;
}

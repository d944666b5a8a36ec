import {
  differingFacts,
  readAgreedFacts,
} from "../../test/conformance/channel-incidents/recordings.ts";
import { tolerance } from "../../test/conformance/incidents/find-differences.ts";
import { knownDifferences } from "../../test/conformance/incidents/known-differences.ts";
import { readRecordings } from "../../test/conformance/incidents/recordings.ts";
import { bulletList } from "../reference/markdown.ts";

/** Renders how many incidents are predicted correctly, and those that differ. A test checks both. */
export function renderLndIncidents(): string {
  const total = readRecordings().size;
  const causes = Object.entries(knownDifferences).map(([name, cause]) => `\`${name}\`: ${cause}`);
  return `An incident is a scenario that was recorded twice on real lnd, etcd and Postgres. We simulate it with three seeds, and it agrees if at least two of those runs
match a recording. The comparison covers each node's milestones (elected, serving, lost leadership, exit code), their times (within ${tolerance.seconds} s or ${100 * tolerance.share} %), the final states,
and which calls succeeded. **${total - causes.length} of ${total} agree.**

${bulletList(causes)}

The simulation was developed with these recordings, so they are not a blind test.`;
}

/** Renders how many facts about a real cluster with a channel hold here. A test checks each. */
export function renderChannelIncidents(): string {
  const incidents = [...readAgreedFacts().values()].map(Object.keys).filter(({ length }) => length);
  const total = incidents.flat().length;
  const differing = Object.values(differingFacts).flatMap(({ labels }) => labels).length;
  return `${incidents.length} further incidents were recorded on two real nodes with a channel to a peer. They show ${total} outcomes, such as a payment's status, that were
the same in every real run. **With \`--lag\`, the simulation reproduces ${total - differing}.** The other ${differing} follow from "Peers after a failover" and "Split brain" [above](#the-ten-differences-that-matter-most). This is
not a blind test either.`;
}

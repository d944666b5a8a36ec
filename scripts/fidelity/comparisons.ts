import {
  differingFacts,
  readAgreedFacts,
} from "../../test/conformance/channel-incidents/recordings.ts";
import { knownDifferences as differingIncidents } from "../../test/conformance/incidents/known-differences.ts";
import { readRecordings } from "../../test/conformance/incidents/recordings.ts";
import { listKnownDifferences } from "../../test/conformance/stories/known-differences.ts";
import {
  listRecordings,
  type Recording,
  readRecording,
} from "../../test/conformance/stories/recording.ts";
import { bulletList, table } from "../reference/markdown.ts";

const lndRecordings = listRecordings().filter(({ release }) => release !== undefined);
const bitcoindRecordings = listRecordings().filter(({ release }) => release === undefined);

const blindResults: Readonly<Record<string, string>> = {
  "0.22.0": "99.7 %, with new sequences of known kinds of call",
  "0.21.8": "90 to 96 %, on 0.21.2",
};

/** Renders the reasons why steps of lnd's recorded stories differ. */
export function renderRecordedDifferences(): string {
  return bulletList([
    ...new Set(lndRecordings.flatMap(listKnownDifferences).map(({ reason }) => reason)),
  ]);
}

/** Renders how far leaderlab agrees with the recordings. The conformance tests check the computed figures. */
export function renderComparisons(): string {
  const incidents = formatShare(readRecordings().size, Object.keys(differingIncidents).length);
  const outcomes = formatShare(
    [...readAgreedFacts().values()].flatMap(Object.keys).length,
    Object.values(differingFacts).flatMap(({ labels }) => labels).length,
  );
  const rows = [
    ["incidents on a cluster of lnd", incidents, "not measured"],
    ["outcomes of incidents with a channel, simulated with `--lag`", outcomes, "not measured"],
    ...Map.groupBy(lndRecordings.toReversed(), ({ release }) => release)
      .entries()
      .map(([release, group]) => [
        `responses of lnd ${release}`,
        countEqualSteps(group),
        blindResults[String(release)] ?? "not measured",
      ]),
    ["responses of Bitcoin Knots 29.4", countEqualSteps(bitcoindRecordings), "65 %"],
    ["manifests on Kubernetes", "39 of 39", "7 of 10"],
  ];
  return `Our etcd is tested against the real one, and the rest against recordings. We corrected the simulation with those recordings, so the second column overstates how often it agrees.
The blind tests are a better estimate: their cases were new, and we counted before any correction. In the repository, \`test/conformance\` has the methods.

${table(["recorded", "the simulation agrees in", "in a blind test"], rows)}

The incidents that differ end in a tie or a random exit code. The outcomes that differ follow from "Peers after a failover" and "Split brain" [above](#the-differences-that-matter-most).`;
}

function countEqualSteps(recordings: readonly Recording[]): string {
  return formatShare(
    recordings.flatMap(readRecording).length,
    recordings.flatMap(listKnownDifferences).flatMap(({ steps }) => steps).length,
  );
}

function formatShare(total: number, differing: number): string {
  return `${(total - differing).toLocaleString("en")} of ${total.toLocaleString("en")}`;
}

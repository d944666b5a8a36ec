import {
  type CheckReport,
  formatList,
  isSkipped,
  type LinkStatus,
  linkQuestions,
} from "@leaderlab/check-model";
import { pluralize } from "@leaderlab/text";
import { shortText } from "./short-text.ts";
import { countUntriedWrites } from "./traffic.ts";

/** What no check of files can exercise. */
const realParts = ["images", "secrets", "servers", "network"];

/** What the cluster guides require and no rule covers. */
const clusterRequirements = [
  "Postgres's lock limit",
  "its synchronous replicas outside CloudNativePG",
  "that the fence's SQL has been run in lnd's database",
  "that its logins have no other grants",
  "that etcd is private and has three members",
  "that the nodes have separate chain backends",
  "that they run one lnd release, 0.21 or later, if no image tag shows it",
  "that peers reach the leader",
  "that the lease file survives a restart",
  "and channel backups",
];

function collectUnchecked(reports: readonly CheckReport[]) {
  const checked = reports.filter((report) => !isSkipped(report));
  const routes = checked.flatMap((report) => report.routes ?? []);
  const listQuestions = (status: LinkStatus) =>
    routes
      .flatMap(({ links }) => links)
      .flatMap((link) => (link.status === status ? linkQuestions[link.kind] : []));
  return {
    questions: [...new Set([...listQuestions("broken"), ...listQuestions("unknown")])],
    partlyChecked: checked.filter(({ notices }) => notices.length > 0),
    requirements: routes.length > 0 ? clusterRequirements : [],
  };
}

/** Says what a passing check has not checked, and how to test that. */
export function describeUnchecked(reports: readonly CheckReport[]): string {
  const { questions, partlyChecked } = collectUnchecked(reports);
  const targets = partlyChecked.map(({ target }) => shortText(target, 200));
  const files = targets.length > 3 ? pluralize(targets.length, "file") : formatList(targets);
  const parts = [
    ...questions,
    ...(files === "" ? [] : [`parts of ${files}`]),
    `the real ${formatList(realParts)}`,
  ];
  return `Not checked: ${parts.join("; ")}. To test a running cluster, use leaderlab drill.`;
}

/** Lists what a cluster needs and no rule covers, if the reports have a cluster. */
export function describeClusterRequirements(reports: readonly CheckReport[]): readonly string[] {
  const { requirements } = collectUnchecked(reports);
  return requirements.length === 0 ? [] : [`Not checked in a cluster: ${requirements.join(", ")}.`];
}

/** Counts what the full report of a pass lists as not checked, as in `Not checked: 14 items.` */
export function summarizeUnchecked(reports: readonly CheckReport[]): string {
  const { questions, partlyChecked, requirements } = collectUnchecked(reports);
  const notices = partlyChecked.flatMap((report) => report.notices);
  const untriedWrites = countUntriedWrites(reports.flatMap(({ scenarios }) => scenarios));
  const { length } = [...questions, ...notices, ...realParts, ...requirements];
  return `Not checked: ${pluralize(length + untriedWrites, "item")}.`;
}

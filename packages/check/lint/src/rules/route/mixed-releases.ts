import {
  type DeclaredNode,
  formatImageVersion as format,
  getOwner,
  hasPlaceholder,
  mayBeOtherImage,
} from "@leaderlab/check-model";
import { describeRollback, parseLndRelease } from "@leaderlab/lnd-node/release";
import { recommendedReleases } from "@leaderlab/lnd-timing";
import type { CheckRule, RuleMatch } from "../rule.ts";

const currentImage = `lightninglabs/lnd:v${recommendedReleases.lnd}-beta`;

/** Sorts a tag without a patch number after the releases of its series. */
const anyPatch = 100;

const toImpact = (condition: string) =>
  ({ consequence: "no-recovery", uncertainty: { condition } }) as const;

/** ROUTE010: every node must be able to open the database as the newest one leaves it. */
export const mixedReleases: CheckRule = {
  id: "ROUTE010",
  family: "route",
  impact: {
    consequence: "no-recovery",
    uncertainty: {
      condition: "the newer release leads before every node has it",
      kind: "expected",
    },
  },
  title: "nodes with different lnd releases",
  reason:
    "A new lnd release can migrate the shared database when it first leads. A standby does not open the database, so an older one looks healthy until it is elected. It then exits, or serves without the data that was migrated. `check` compares the releases in the images' tags. It cannot see what a moving tag such as `latest` points to on each machine.",
  advice:
    "Give every node the same image, with a full version in its tag. To change the release, follow docs/guides/upgrade-a-cluster.md.",
  example: {
    wrong: `lnd-1: ${currentImage}\nlnd-2: lightninglabs/lnd:v0.20.3-beta`,
    right: `lnd-1: ${currentImage}\nlnd-2: ${currentImage}`,
  },
  isUnsimulated: true,
  check: {
    *deployment({ routes }) {
      for (const { group, links } of routes) {
        // A release harms only the nodes that share its database.
        if (links.some(({ kind, status }) => kind === "database" && status === "broken")) continue;
        const nodes = group.nodes.filter(({ launch }) => launch?.image);
        const match = compareReleases(nodes) ?? compareImages(nodes);
        if (match !== undefined) yield { ...match, about: { name: group.subject } };
      }
    },
  },
};

/** Compares the oldest and the newest release that the tags name. */
function compareReleases(nodes: readonly DeclaredNode[]): RuleMatch | undefined {
  const sorted = nodes
    .flatMap((node) => (node.effective?.version ? { node, ...node.effective.version } : []))
    .toSorted((a, b) => a.minor - b.minor || (a.patch ?? anyPatch) - (b.patch ?? anyPatch));
  const [older] = sorted;
  if (older === undefined) return undefined;
  // A tag without a patch number may be any release of its series.
  const newer = sorted.findLast(
    ({ minor, patch = 0 }) => minor > older.minor || patch > (older.patch ?? anyPatch),
  );
  if (newer === undefined) return undefined;
  const [oldName, newName] = [getOwner(older.node), getOwner(newer.node)];
  const difference = `${oldName} runs lnd ${format(older)} and ${newName} runs ${format(newer)}`;
  const position = older.node.launch?.position;
  const [oldRelease, newRelease] = [older, newer].map(({ node }) => node.effective?.release);
  const usesNativeSql = older.node.effective?.database?.usesNativeSql;
  const consequence =
    oldRelease &&
    newRelease &&
    describeRollback({ older: oldRelease, newer: newRelease, usesNativeSql });
  if (consequence !== undefined)
    return {
      message: `${difference}. Once ${format(newer)} has led, ${oldName} ${consequence}`,
      position,
    };
  const unknown = [newer, older].map(format).find((version) => !parseLndRelease(version));
  const knowledge = unknown
    ? `does not know how ${unknown} treats the database`
    : "knows of no migration between them";
  const impact = toImpact("the newer release changes the database");
  return { message: `${difference}, and leaderlab ${knowledge}`, position, impact };
}

/** Finds two different images of which at least one does not name its release. */
function compareImages(nodes: readonly DeclaredNode[]): RuleMatch | undefined {
  const getImage = ({ launch }: DeclaredNode) => launch?.image ?? "";
  const unnamed = nodes.find(({ effective }) => effective?.version?.patch === undefined);
  const other = unnamed && nodes.find((node) => mayBeOtherImage(getImage(node), getImage(unnamed)));
  if (unnamed === undefined || other === undefined) return undefined;
  const isUnread = hasPlaceholder(getImage(unnamed) + getImage(other));
  return {
    message: `${getOwner(unnamed)} and ${getOwner(other)} have different images, and the files do not show that both contain one release of lnd`,
    position: unnamed.launch?.position,
    impact: toImpact(
      isUnread ? "their variables select different releases" : "the releases differ",
    ),
  };
}

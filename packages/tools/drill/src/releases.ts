/** Compares the nodes' releases of lnd. A standby does not show its own, so each is seen when it leads. */
import { causes } from "./causes.ts";
import { type Finding, fail, warn } from "./model.ts";

/** A node, and the release in its GetInfo, such as `0.22.0`. */
interface NodeRelease {
  readonly name: string;
  readonly release: string | undefined;
}

export const parseRelease = (version = "") => /^\d+\.\d+\.\d+/.exec(version)?.[0];

const toLine = (release: string) => release.replace(/\.\d+$/, "");

/** Throws a DrillEnd if two nodes run different minor versions, which treat a database differently. */
export function checkSameLine(one: NodeRelease, other: NodeRelease): void {
  if (one.release === undefined || other.release === undefined) return;
  const order = toLine(one.release).localeCompare(toLine(other.release), "en", { numeric: true });
  if (order === 0) return;
  const [older, newer] = order < 0 ? [one, other] : [other, one];
  const message = `${older.name} runs lnd ${older.release}, and ${newer.name} runs ${newer.release}`;
  throw fail("nodes", message, causes.olderRelease);
}

/** Returns a warning if the nodes, which are of one minor version, differ in their patch release. */
export function judgePatches(nodes: readonly Pick<NodeRelease, "release">[]): Finding | undefined {
  const releases = [...new Set(nodes.flatMap(({ release }) => release ?? []))];
  if (releases.length < 2) return undefined;
  return warn("nodes", `the nodes run different patch releases of lnd: ${releases.join(", ")}`);
}

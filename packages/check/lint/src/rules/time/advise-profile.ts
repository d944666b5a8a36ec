import { type ConfEntry, type Edit, findLastEntry, type LndSettings } from "@leaderlab/check-model";
import {
  applyProfile,
  electionOptions,
  listCosts,
  listProfileOptions,
  profiles,
  type TimingSettings,
  timingAdvice,
} from "@leaderlab/lnd-timing";

/** The right settings in the examples of the rules about the TTL and the leader check. */
export const profileExample = listProfileOptions(profiles.withoutHandover).join("\n");

/** Returns `timingAdvice` for a node without the watchdog, with what else it must change and what that costs. */
export function adviseProfile(current: TimingSettings): string {
  const others = listChanges(current).filter(([name]) => /attempts|timeout/.test(name));
  const removals = others.map(([name]) => name).join(" and ");
  const costs = listCosts(current, applyProfile(current));
  return [
    timingAdvice,
    ...(removals === "" ? [] : [`In both cases, remove ${removals}.`]),
    ...(costs.length === 0 ? [] : [`The cost without the handover: ${costs.join("; ")}.`]),
  ].join(" ");
}

/** Returns the edits that apply the profile. A flag can be changed, but not added. */
export function editProfile(
  current: TimingSettings,
  { entries, isFile }: LndSettings,
): readonly Edit[] {
  return listChanges(current).flatMap(([name, text]) => {
    const entry = findLastEntry(entries, name);
    if (entry === undefined) return isFile === true ? addOption(entries, name, text) : [];
    // Only a literal value can be replaced. Its source is as long as the value, plus two quotes at most.
    const { column, endColumn } = entry.valuePosition;
    return endColumn - column - entry.value.length <= 2
      ? [{ position: entry.valuePosition, text }]
      : [];
  });
}

function listChanges(current: TimingSettings): readonly (readonly [name: string, value: string])[] {
  const before = Object.values(electionOptions(current));
  const after = Object.entries(electionOptions(applyProfile(current)));
  return after.filter(([, value], index) => value !== before[index]);
}

/** lnd refuses an option under the wrong heading, so it goes beside a related one, or under its own. */
function addOption(entries: readonly ConfEntry[], name: string, value: string): readonly Edit[] {
  const [section] = name.split(".");
  const related = entries.findLast((entry) => entry.name.startsWith(`${section}.`));
  const anchor = related ?? entries.at(-1);
  if (anchor === undefined) return [];
  const { file, endLine, endColumn } = anchor.position;
  const position = { file, line: endLine, column: endColumn, endLine, endColumn };
  const heading = related === undefined ? `\n\n[${section}]` : "";
  return [{ position, text: `${heading}\n${name}=${value}` }];
}

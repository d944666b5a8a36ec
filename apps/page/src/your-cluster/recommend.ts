import {
  listProfileOptions,
  type Profile,
  profiles,
  suggestProfile,
  type TimingSettings,
} from "@leaderlab/lnd-timing";

/**
 * The lines to put in lnd.conf, for a cluster with and without the watchdog's handover. A list is
 * empty if the settings already are the tested ones.
 */
export type RecommendedOptions = Readonly<Record<keyof typeof profiles, readonly string[]>>;

/**
 * Recommends what `timing --handover` and `timing` do, because an lnd.conf does not show which of
 * them applies.
 */
export function recommendOptions(settings: TimingSettings): RecommendedOptions {
  const { withHandover, withoutHandover } = profiles;
  const guarded = { ...settings, database: "postgres", watchdog: true, handover: true } as const;
  return {
    withHandover: listOptions(withHandover, guarded),
    withoutHandover: listOptions(withoutHandover, settings),
  };
}

function listOptions(profile: Profile, settings: TimingSettings): readonly string[] {
  const options = listProfileOptions(profile);
  const changes = suggestProfile(settings).changes.map((flag) => flag.replace(/^--/, ""));
  return changes.length === 0 ? [] : [...new Set([...options, ...changes])];
}

import { leaderSettingFlags } from "@leaderlab/lnd-node/leader-settings";
import type { LndRelease } from "@leaderlab/lnd-node/release";
import type { TableKind, TimingSettings } from "@leaderlab/lnd-timing";

/** A node whose timings are to be computed. */
export interface TimedNode {
  /** The path of its lnd.conf, or `flags` if there is none. */
  readonly name: string;
  readonly settings: TimingSettings;
  /** Whether the settings come from an lnd.conf, so that a suggestion is written for one. */
  readonly isConf: boolean;
  /** Whether its file neither enables leader election nor sets any of its timings. */
  readonly lacksSettings: boolean;
  /** Whether it comes from a file that does not enable leader election. */
  readonly lacksElection: boolean;
  /** The value of `db.backend`. Undefined if it is not set. */
  readonly backend: string | undefined;
  readonly tables: TableKind;
  /** The release by which it is judged. */
  readonly release: LndRelease;
  /** Its image's version, if that is not a known release. */
  readonly unknownVersion?: string | undefined;
  /** Whether a flag or its files show the fence. Its times allow for one in any case. */
  readonly hasFence: boolean;
  /** Whether `--takeover` was given. */
  readonly isTakeoverKnown: boolean;
  /** The lnd options left at their defaults, plus `probe` if no probe was given. */
  readonly defaults: readonly string[];
}

/** Whether the command line sets any election timing of a node whose file sets none. */
export const hasSettingFlags = ({ defaults }: TimedNode) =>
  leaderSettingFlags.some((option) => !defaults.includes(option));

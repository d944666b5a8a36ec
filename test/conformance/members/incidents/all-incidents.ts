import type { Incident } from "../incident.ts";
import { emptyDisk, emptyDiskAfterOutage } from "./empty-disk.ts";
import { farBehind } from "./far-behind.ts";
import { followerCutOff } from "./follower-cut-off.ts";
import { leaseAtNewLeader, loginAtSlowFollower } from "./lagging-member.ts";
import { lateElection } from "./late-election.ts";
import { leaderCutOff } from "./leader-cut-off.ts";
import { leaderFrozen } from "./leader-frozen.ts";
import { leaderKilled } from "./leader-killed.ts";
import { leaderStopped, leaderStoppedAlone, watchedLeaderStopped } from "./leader-stopped.ts";
import { memberAdded } from "./member-added.ts";
import { memberDown } from "./member-down.ts";
import { leaderMoved, leaderNotMoved } from "./move-leader.ts";
import { neverStarted } from "./never-started.ts";
import { noLinks } from "./no-links.ts";
import { oneLinkCut } from "./one-link-cut.ts";
import { outOfSpace } from "./out-of-space.ts";
import { followersKilled, oneFollowerLeft } from "./quorum-lost.ts";
import { aloneAfterRestart } from "./restart.ts";
import { slowElection } from "./slow-election.ts";
import { slowLeader, verySlowLeader } from "./slow-links.ts";

/** All incidents, with the slowest first. */
export const incidents: readonly Incident[] = [
  followersKilled,
  noLinks,
  memberAdded,
  leaderCutOff,
  followerCutOff,
  slowElection,
  emptyDisk,
  leaderKilled,
  memberDown,
  slowLeader,
  verySlowLeader,
  aloneAfterRestart,
  leaderFrozen,
  oneLinkCut,
  oneFollowerLeft,
  watchedLeaderStopped,
  neverStarted,
  leaderMoved,
  lateElection,
  leaderNotMoved,
  leaderStopped,
  leaderStoppedAlone,
  emptyDiskAfterOutage,
  leaseAtNewLeader,
  loginAtSlowFollower,
  outOfSpace,
  farBehind,
];

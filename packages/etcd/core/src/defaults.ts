import type { Member } from "./cluster/member.ts";

/** etcd's default for --quota-backend-bytes. */
export const defaultQuotaBytes = 2 * 1024 ** 3;

/** The etcd version that the store imitates. */
export const ownVersion = { major: 3, minor: 6 };

/** The identity of a store that was given none. */
export const defaultMember: Member = {
  id: 1n,
  name: "default",
  peerUrls: [],
  clientUrls: [],
  isLearner: false,
};

/**
 * Limit on the leases that one `advance` expires. Mirrors: etcd's 1000 per second, checked twice a
 * second.
 */
export const maxExpiriesPerAdvance = 500;

/** The maximum number of compacted revisions that one call frees. */
export const maxSweptRevisions = 2000;

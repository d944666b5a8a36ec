/** Error messages of lnd's local database, recorded from bbolt v1.3 unless marked otherwise. */
export const boltTexts = {
  /** Another process has the database open. */
  timeout: "timeout",
  notOpen: "database not open",
  /**
   * Not in lnd. A warning about a file from an older leaderlab, whose header does not record its
   * length.
   */
  unfinished: (path: string, offset: number, copy: string) =>
    `${path} ends with an incomplete transaction at byte ${offset}, which was skipped. Either a crash interrupted it, or the ` +
    `file was truncated and later transactions are missing too. The original file was saved as ${copy}`,
  /** Not in lnd, which compacts only at startup. */
  notCompacted: (reason: string) =>
    `the database could not be compacted: ${reason}. No data is lost, but the file keeps growing until a later attempt succeeds`,
  /** Not in lnd. bbolt reports `invalid database`, or fails later. */
  damaged: (path: string, offset: number, reason: string) =>
    `${path} is damaged at byte ${offset}: ${reason}; restore the file from a backup, or move it ` +
    "away to start with an empty database",
} as const;

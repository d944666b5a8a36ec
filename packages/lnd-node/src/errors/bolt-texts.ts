/** The errors of lnd's local database. Recorded from bbolt v1.3 behind lnd's kvdb, except for our own. */
export const boltTexts = {
  /** Another process has the database open. */
  timeout: "timeout",
  notOpen: "database not open",
  /** Ours: a file of an earlier release, which does not say how long it was. */
  unfinished: (path: string, offset: number, copy: string) =>
    `${path} ends with an incomplete transaction at byte ${offset}, which is left out: a crash interrupted it, or the ` +
    `file was cut off and lacks later ones too. The file as it was is ${copy}`,
  /** Ours: bbolt says `invalid database`, or finds out later. */
  damaged: (path: string, offset: number, reason: string) =>
    `${path} is damaged at byte ${offset}: ${reason}; put back a copy of the file, or move it ` +
    "away to start with an empty database",
} as const;

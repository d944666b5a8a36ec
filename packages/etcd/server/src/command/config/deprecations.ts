const removedIn37 = (flag: string, replacement: string) =>
  `--${flag} is deprecated in v3.6 and will be decommissioned in v3.7. Use '${replacement}' instead.`;
const removedIn37Short = (flag: string, replacement: string) =>
  `--${flag} is deprecated in 3.6 and will be decommissioned in 3.7. Use ${replacement} instead.`;

const renamedFlagNames = [
  "corrupt-check-time",
  "compaction-batch-limit",
  "watch-progress-notify-interval",
  "warning-apply-duration",
  "bootstrap-defrag-threshold-megabytes",
  "memory-mlock",
  "snapshot-catchup-entries",
  "downgrade-check-time",
];
const tracingFlagNames = [
  "enable-distributed-tracing",
  "distributed-tracing-address",
  "distributed-tracing-service-name",
  "distributed-tracing-instance-id",
  "distributed-tracing-sampling-rate",
];

/** etcd's warnings about deprecated flags. Mirrors: etcd etcdmain `deprecatedFlags`. */
export const deprecations: ReadonlyMap<string, string> = new Map([
  ["max-snapshots", "--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8."],
  [
    "v2-deprecation",
    "--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.",
  ],
  ...renamedFlagNames.map(
    (name) => [`experimental-${name}`, removedIn37(`experimental-${name}`, `--${name}`)] as const,
  ),
  ...tracingFlagNames.map(
    (name) =>
      [`experimental-${name}`, removedIn37Short(`experimental-${name}`, `--${name}`)] as const,
  ),
  [
    "experimental-compaction-sleep-interval",
    removedIn37("experimental-compaction-sleep-interval", "compaction-sleep-interval"),
  ],
  [
    "experimental-txn-mode-write-with-shared-buffer",
    removedIn37(
      "experimental-txn-mode-write-with-shared-buffer",
      "--feature-gates=TxnModeWriteWithSharedBuffer=true",
    ),
  ],
  [
    "experimental-compact-hash-check-enabled",
    removedIn37Short(
      "experimental-compact-hash-check-enabled",
      "'--feature-gates=CompactHashCheck=true'",
    ),
  ],
  [
    "experimental-compact-hash-check-time",
    removedIn37Short("experimental-compact-hash-check-time", "'--compact-hash-check-time'"),
  ],
]);

/**
 * Maps flags that 3.6 renamed to their new names. Setting both is an error. Mirrors: etcd embed
 * `experimentalFlagMigrationMap`.
 */
export const renamedFlags: ReadonlyMap<string, string> = new Map(
  [
    "compact-hash-check-time",
    "compaction-sleep-interval",
    "peer-skip-client-san-verification",
    ...renamedFlagNames,
    ...tracingFlagNames,
  ].map((name) => [`experimental-${name}`, name]),
);

/**
 * The flags that a scenario or a lab may pass to real programs. Any other flag could name a file, an address
 * or a network outside the run, or hide what the lab observes, so new flags are refused by default.
 * A trailing `*` matches the rest of a name. `sim.kdf-time` only tunes a prediction, and is dropped.
 */
const allowedFlags = {
  lnd: `accept-* acceptortimeout alias allow-circular-route blockcachesize caches.* chan-* channel-*
    coin-selection-strategy color connectiontimeout coop-close-target-confs default-remote-max-htlcs
    bitcoin.basefee bitcoin.default* bitcoin.feerate bitcoin.maxlocaldelay bitcoin.minhtlc*
    bitcoin.regtest bitcoin.timelockdelta cluster.id cluster.leader-session-ttl
    db.batch-commit-interval db.etcd.collect_stats db.etcd.max_msg_size db.etcd.pass db.etcd.user
    db.no-* db.postgres.channeldb-with-global-lock db.postgres.maxconnections db.postgres.query.*
    db.postgres.skipmigrations db.postgres.timeout db.postgres.walletdb-with-global-lock
    db.prune-revocation db.skip-native-sql-migration db.sync-graph-cache-load db.use-native-sql
    dry-run-migration dust-threshold enable-upfront-shutdown gc-canceled-* gossip.* grpc.*
    healthcheck.* historicalsyncinterval htlcswitch.* http-header-timeout invoices.*
    keep-failed-payment-attempts keysend-hold-time max-* maxbackoff maxchansize maxpendingchannels
    minbackoff minchansize no-backup-archive nobootstrap nolisten noseedbackup numgraphsyncpeers
    payments-expiration-grace-period pending-commit-interval protocol.* rejecthtlc rejectpush
    requireinterceptor reset-wallet-transactions routerrpc.apriori.* routerrpc.attemptcost*
    routerrpc.bimodal.* routerrpc.estimator routerrpc.maxmchistory routerrpc.mcflushinterval
    routerrpc.minrtprob routing.* rpcmiddleware.* sim.kdf-time stagger-initial-reconnect
    store-final-htlc-resolutions sweeper.* sync-freelist tlsautorefresh tlscertduration
    tlsdisableautofill trickledelay workers.* ws-*`,
  etcd: `auth-token-ttl auto-compaction-* backend-batch-* bcrypt-cost compaction-* election-timeout
    experimental-compaction-* experimental-enable-lease-checkpoint*
    experimental-watch-progress-notify-interval feature-gates grpc-keepalive-* heartbeat-interval
    initial-election-tick-advance max-* pre-vote quota-backend-bytes snapshot-catchup-entries
    snapshot-count strict-reconfig-check unsafe-no-fsync watch-progress-notify-interval`,
} as const;

/** Additional flags allowed in a lab. The relay and the lab's own calls support them. */
const labFlags = /^--(no-macaroons|restcors=.*|tlsextra(ip|domain)=.*)$/;
/** Flags allowed in a scenario, but managed by the lab itself. */
const scenarioFlags = /^--(cluster\..*|db\.(etcd|postgres)\..*|nolisten|sim\..*)$/;

/** These levels keep the log lines that events are read from. */
const verboseLogFlag = /^--debuglevel=(\w+=)?(info|debug|trace)(,\w+=(info|debug|trace))*$/;

/** Like `findRefusedFlags`, for the node or peer of a lab. Each argument counts as a flag. */
export function findRefusedLabFlags(args: readonly string[]): readonly string[] {
  const others = args.filter((arg) => !labFlags.test(arg));
  const names = others.map((arg) => arg.replace(/=.*/s, ""));
  const refused = findRefusedFlags("lnd", others);
  return names.filter(
    (name) => refused.includes(name) || scenarioFlags.test(name) || !name.startsWith("--"),
  );
}

/** Returns the names of the flags that must not reach the real program. */
export function findRefusedFlags(
  program: keyof typeof allowedFlags,
  args: readonly string[],
): readonly string[] {
  const patterns = allowedFlags[program].split(/\s+/);
  const isAllowed = (name: string) =>
    patterns.some((pattern) =>
      pattern.endsWith("*")
        ? name.startsWith(`--${pattern.slice(0, -1)}`)
        : name === `--${pattern}`,
    );
  return args
    .filter((arg) => arg.startsWith("-") && !(program === "lnd" && verboseLogFlag.test(arg)))
    .map((arg) => arg.replace(/=.*/s, ""))
    .filter((name) => !isAllowed(name));
}

import type { WorkMarkers } from "@leaderlab/race/run";

/** Lease TTL in seconds. Kept short so that races finish quickly; lnd's default is 90. */
const sessionTtlSeconds = 5;

/** Returns the command line of an lnd that joins the race's election. The user's flags come last, so they win. */
export function lndCommand(program: string, flags: readonly string[]): readonly string[] {
  return [
    program,
    "--lnddir={folder}",
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    "--noseedbackup",
    "--nolisten",
    "--norest",
    "--rpclisten=127.0.0.1:{port}",
    "--db.backend=etcd",
    "--db.etcd.host={etcd-host}:{etcd-port}",
    "--db.etcd.disabletls",
    "--cluster.enable-leader-election",
    "--cluster.leader-elector=etcd",
    "--cluster.id={name}",
    `--cluster.leader-session-ttl=${sessionTtlSeconds}`,
    "--healthcheck.leader.interval=10s",
    ...flags,
  ];
}

/**
 * The log lines that mark lnd's work. There is no end marker, because an elected lnd serves until
 * it exits, even if another node has been elected since.
 */
export const lndLineMarkers: WorkMarkers = { begins: "Elected as leader", ends: undefined };

/** Reverses `lndCommand`. Returns undefined for any other command. */
export function parseLndCommand(command: readonly string[]) {
  const [path = ""] = command;
  const prefix = lndCommand(path, []);
  const isLnd = prefix.every((word, index) => word === command[index]);
  return isLnd ? { path, flags: command.slice(prefix.length) } : undefined;
}

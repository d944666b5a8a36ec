import { handoverFlags } from "@leaderlab/lnd-timing";

/** An etcd endpoint that nodes connect to. */
export interface EtcdEndpoint {
  /** The host and port, such as `127.0.0.1:2379`. */
  readonly address: string;
  readonly isTls: boolean;
  /** Whether to skip verification of the server's certificate. */
  readonly insecureSkipVerify: boolean;
  readonly user?: { readonly name: string; readonly password: string };
}

/** The nodes' database, and whether there is an election. */
export type DatabaseChoice =
  | {
      readonly backend: "etcd";
      /** Default: true. */
      readonly hasElection?: boolean;
    }
  | {
      readonly backend: "postgres";
      readonly dsn: string;
      /**
       * Without an election, all nodes run at once on the same database, as real lnd nodes would.
       */
      readonly hasElection: boolean;
    }
  /** A database that the hosts open themselves. */
  | { readonly backend: "bolt"; readonly hasElection: boolean };

/** The inputs of a node's command line. */
export interface NodeFlagsOptions {
  readonly name: string;
  readonly lndDir: string;
  /** Undefined if the wallet has to be unlocked by hand. */
  readonly passwordFile: string | undefined;
  /** Undefined if the node uses etcd neither as its database nor for an election. */
  readonly etcd: EtcdEndpoint | undefined;
  readonly database: DatabaseChoice;
  readonly namespace: string;
  readonly electionPrefix: string;
  readonly sessionTtlSeconds: number;
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** Extra lnd flags, which take precedence over the settings above. */
  readonly furtherFlags?: readonly string[];
  /** @internal Whether the watchdog appends the flags of the handover. Default: false. */
  readonly hasHandover?: boolean;
}

/**
 * Returns the options with the ports that the OS assigned, so that the node restarts on the same
 * ones. Returns undefined if they are already there.
 */
export function pinPorts(
  options: NodeFlagsOptions,
  bound: Readonly<Record<"rpcAddresses" | "restAddresses", readonly string[]>>,
): NodeFlagsOptions | undefined {
  const [rpcAddress = options.rpcAddress] = bound.rpcAddresses;
  const [restAddress = options.restAddress] = bound.restAddresses;
  if (rpcAddress === options.rpcAddress && restAddress === options.restAddress) return undefined;
  return { ...options, rpcAddress, restAddress };
}

/** Returns the lnd flags for a node. They would also run it as a standalone process. */
export function nodeFlags(options: NodeFlagsOptions): readonly string[] {
  return [
    `--lnddir=${options.lndDir}`,
    "--bitcoin.regtest",
    "--bitcoin.node=nochainbackend",
    `--rpclisten=${options.rpcAddress}`,
    `--restlisten=${options.restAddress}`,
    ...databaseFlags(options.database),
    ...(hasElection(options.database) || options.database.backend === "etcd"
      ? etcdFlags(options)
      : []),
    ...(hasElection(options.database) ? electionFlags(options) : []),
    ...(options.passwordFile === undefined
      ? []
      : [`--wallet-unlock-password-file=${options.passwordFile}`, "--wallet-unlock-allow-create"]),
    ...(options.furtherFlags ?? []),
    ...(options.hasHandover ? handoverFlags : []),
  ];
}

/** Whether the nodes compete for leadership. */
export function hasElection(database: DatabaseChoice): boolean {
  return database.hasElection ?? true;
}

function databaseFlags(database: DatabaseChoice): readonly string[] {
  if (database.backend !== "postgres") return [`--db.backend=${database.backend}`];
  return ["--db.backend=postgres", `--db.postgres.dsn=${database.dsn}`];
}

function etcdFlags(options: NodeFlagsOptions): readonly string[] {
  const { etcd } = options;
  if (etcd === undefined) throw new Error("a cluster needs an etcd");
  return [
    `--db.etcd.host=${etcd.address}`,
    ...(options.namespace === "" ? [] : [`--db.etcd.namespace=${options.namespace}`]),
    ...(etcd.isTls ? [] : ["--db.etcd.disabletls"]),
    ...(etcd.isTls && etcd.insecureSkipVerify ? ["--db.etcd.insecure_skip_verify"] : []),
    ...(etcd.user === undefined
      ? []
      : [`--db.etcd.user=${etcd.user.name}`, `--db.etcd.pass=${etcd.user.password}`]),
  ];
}

function electionFlags(options: NodeFlagsOptions): readonly string[] {
  return [
    "--cluster.enable-leader-election",
    "--cluster.leader-elector=etcd",
    `--cluster.etcd-election-prefix=${options.electionPrefix}`,
    `--cluster.id=${options.name}`,
    `--cluster.leader-session-ttl=${options.sessionTtlSeconds}`,
  ];
}

/** Returns the folder for a node's files. */
export function nodeFolder(folder: string, name: string): string {
  return `${folder}/${name}`;
}

/**
 * Removes the password from a DSN, given either as a URL or as `name=value` pairs with optional
 * single quotes.
 */
export function withoutPassword(dsn: string): string {
  if (!/^\w+:\/\//.test(dsn)) {
    return dsn.replaceAll(/\w*password\s*=\s*(?:'(?:\\.|[^'\\])*'?|(?:\\.|\S)*)\s*/g, "").trimEnd();
  }
  // The last @ before the path ends the password.
  const url = dsn.replace(/^(\w+:\/\/[^:/@]*):[^@]*(?:@[^@/?]*)*@/, "$1@");
  return url.replaceAll(/(?<=[?&])\w*password=[^&]*&?/g, "").replace(/[?&]$/, "");
}

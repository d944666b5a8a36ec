/** The etcd of a cluster's nodes. */
export interface EtcdEndpoint {
  /** `127.0.0.1:2379` */
  readonly address: string;
  readonly isTls: boolean;
  /** Accept any certificate. */
  readonly insecureSkipVerify: boolean;
  readonly user?: { readonly name: string; readonly password: string };
}

/** The nodes' database, and whether there is an election. */
export type DatabaseChoice =
  | {
      readonly backend: "etcd";
      /** Default true; a node outside of the cluster has none. */
      readonly hasElection?: boolean;
    }
  | {
      readonly backend: "postgres";
      readonly dsn: string;
      /** Without it every node runs at once on the same database, as real lnds would. */
      readonly hasElection: boolean;
    };

/** What a node's command line depends on. */
export interface NodeFlagsOptions {
  readonly name: string;
  readonly lndDir: string;
  readonly passwordFile: string;
  readonly etcd: EtcdEndpoint;
  readonly database: DatabaseChoice;
  readonly namespace: string;
  readonly electionPrefix: string;
  readonly sessionTtlSeconds: number;
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** Further flags of lnd; they come last, so they take precedence. */
  readonly furtherFlags?: readonly string[];
}

/** lnd's flags for a node of the lab: a user could run this node as its own process with them. */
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
    `--wallet-unlock-password-file=${options.passwordFile}`,
    "--wallet-unlock-allow-create",
    ...(options.furtherFlags ?? []),
  ];
}

/** Whether the nodes compete for leadership. */
export function hasElection(database: DatabaseChoice): boolean {
  return database.hasElection ?? true;
}

function databaseFlags(database: DatabaseChoice): readonly string[] {
  if (database.backend === "etcd") return ["--db.backend=etcd"];
  return ["--db.backend=postgres", `--db.postgres.dsn=${database.dsn}`];
}

function etcdFlags(options: NodeFlagsOptions): readonly string[] {
  const { etcd } = options;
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

/** The folder of a node's files under the lab's. */
export function nodeFolder(folder: string, name: string): string {
  return `${folder}/${name}`;
}

/** A DSN without its password: a URL, or `name=value` pairs, whose values may be in single quotes. */
export function withoutPassword(dsn: string): string {
  if (!/^\w+:\/\//.test(dsn)) {
    return dsn.replaceAll(/\w*password\s*=\s*(?:'(?:\\.|[^'\\])*'|\S*)\s*/g, "").trimEnd();
  }
  // The last @ before the path ends the password.
  const url = dsn.replace(/^(\w+:\/\/[^:/@]*):[^@]*(?:@[^@/?]*)*@/, "$1@");
  return url.replaceAll(/(?<=[?&])\w*password=[^&]*&?/g, "").replace(/[?&]$/, "");
}

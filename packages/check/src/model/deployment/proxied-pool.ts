import type { Edit, Position } from "../finding.ts";
import type { RuleId } from "../rule-id.ts";

/** An address to which a proxy sends traffic. */
export interface PooledServer {
  /** Its name in the configuration, or else its address. */
  readonly name: string;
  readonly host: string;
  /** Undefined when the configuration has none. */
  readonly port?: number;
  /** The position of the address. */
  readonly position: Position;
}

/**
 * How a proxy connects to a server. `tls` accepts the certificate that lnd signs itself: it is not verified, or the
 * file names whom to trust. `public-tls` only accepts those of public authorities.
 */
export type Transport = "plain" | "tls" | "public-tls";

/** What a check expects of a body. */
export interface BodyMatch {
  readonly pattern: string;
  readonly isRegex: boolean;
  /** Whether a matching body means a failure. */
  readonly isNegated: boolean;
}

/** How a proxy determines whether a server gets traffic. */
export type PoolCheck =
  /** No health check, or only one based on failed requests. */
  | { readonly kind: "none" | "passive"; readonly position: Position }
  /** It opens a connection. */
  | { readonly kind: "tcp"; readonly position: Position; readonly port?: number }
  /** Another program decides, whose answer is not known here; the reason completes "backend lnd …". */
  | { readonly kind: "unknown"; readonly position: Position; readonly reason: string }
  /** It queries grpc.health.v1. */
  | { readonly kind: "grpc"; readonly position: Position; readonly port?: number }
  | HttpCheck;

/** A request whose response decides. */
export interface HttpCheck {
  readonly kind: "http";
  readonly position: Position;
  /** Where the configuration sets the request. */
  readonly requestPosition: Position;
  readonly method: string;
  readonly path: string;
  /** Set when the configuration checks another port than that of the traffic. */
  readonly port?: number;
  /** Default: `tls`. */
  readonly transport?: Transport;
  /** Which statuses pass; default: 200 to 399. */
  readonly acceptsStatus?: (status: number) => boolean;
  readonly bodies: readonly BodyMatch[];
  /** Whether the request carries a macaroon. */
  readonly hasMacaroon: boolean;
}

/** A time after which an idle connection is cut. */
export interface IdleLimit {
  /** Its name in the configuration: `timeout server`. */
  readonly name: string;
  readonly ms: number;
  /** Undefined for the proxy's default, which is not in the file. */
  readonly position?: Position;
  /** Whether lnd's pings pass the proxy and count as traffic: those of gRPC do in TCP mode. */
  readonly passesPings: boolean;
  /** Sets it to this many milliseconds. */
  edit?(ms: number): Edit;
}

/** How long a connection may be without messages: a leader can keep its state for days. */
const idleFloorMs = 3_600_000;
/** lnd pings idle gRPC connections every minute. */
const pingFloorMs = 120_000;

/** Whether it cuts streams that a client needs. */
export function isTooShort({ ms, passesPings }: IdleLimit): boolean {
  return ms > 0 && ms < (passesPings ? pingFloorMs : idleFloorMs);
}

/** Whether a port is one of lnd's for gRPC: 10009, and those above for further nodes on one machine. */
export function isGrpcPort(port: number | undefined): boolean {
  return port !== undefined && port >= 10_000 && port < 10_100;
}

/** lnd's port for other nodes, which a standby does not open. */
export const peerPort = 9735;

/** Whether a port is one of lnd's for REST: 8080, and those near it for further nodes on one machine. */
export function isRestPort(port: number | undefined): boolean {
  return port !== undefined && ((port >= 8000 && port < 8100) || port === 8443);
}

/** How to fix a configuration, by the broken rule. */
export interface Fix {
  /** The advice for this proxy's configuration; undefined: the rule's own advice. */
  readonly advice?: string;
  readonly edits?: readonly Edit[];
}

/** Several servers from which a proxy chooses, in terms that all proxies share. */
export interface ProxiedPool {
  /** `backend lnd_grpc`. */
  readonly subject: string;
  readonly position: Position;
  readonly servers: readonly PooledServer[];
  readonly check: PoolCheck;
  /** How requests reach a server; undefined when the proxy passes on its clients' own TLS, or it is unknown. */
  readonly transport?: Transport;
  /** Where that is set; default: the first server. */
  readonly transportPosition?: Position;
  /** How long a dead server may still get traffic; undefined when nothing checks it, or the time is unknown. */
  readonly detectMs?: number;
  /** Where that is set. */
  readonly detectPosition?: Position;
  /** The calculation of `detectMs`. */
  readonly detectFormula?: string;
  /** Whether open connections to a server are closed when it is marked down. */
  readonly cutsSessions: boolean;
  readonly idleLimits: readonly IdleLimit[];
  /** Traffic that reaches a server in spite of its check, and where the file allows that. */
  readonly leak?: { readonly message: string; readonly position: Position };
  /** Whether something behind it chooses the node, such as a Service of Kubernetes. */
  readonly choosesElsewhere?: boolean;
  /** Whether a comment says that it is `leaderlab proxy`, although no name shows it. */
  readonly saysLeaderProxy?: boolean;
  /** Its part of the file, with what leads to it: comments, paths and certificates there may name lnd. */
  readonly ownText?: string;
  /** The whole file. */
  readonly fileText?: string;
  readonly fixes: { readonly [Id in RuleId]?: Fix };
}

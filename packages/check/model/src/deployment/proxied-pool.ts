import type { Edit, Position } from "../findings/finding.ts";
import type { RuleId } from "../findings/rule-id.ts";

/** A backend server of a proxy. */
export interface PooledServer {
  /** Its name in the configuration, or else its address. */
  readonly name: string;
  readonly host: string;
  /** Undefined if the configuration gives none. */
  readonly port?: number;
  readonly position: Position;
  /** The port of its health checks, if that is set for this server. Default: that of the pool's check. */
  readonly checkPort?: number;
  readonly transport?: Transport;
  readonly checkTransport?: Transport;
  /** Whether its open connections are closed when it is marked down. Default: as in the pool. */
  readonly cutsSessions?: boolean;
  /**
   * Which addresses it uses if its name resolves to several: the `first` (the default), an `unused`
   * one that no other server has, or `all`.
   */
  readonly takes?: "first" | "unused" | "all";
  /** Whether the proxy looks its name up only when it starts. Default: false. */
  readonly isResolvedOnce?: boolean;
  /** A config error in this server's definition, and how to fix it. */
  readonly refusal?: { readonly message: string; readonly advice: string };
}

/** An address on which a proxy accepts clients. */
export interface ProxyListener {
  /** The name of its frontend. May be empty. */
  readonly name: string;
  readonly host: string;
  /** Undefined for a Unix socket or a variable. */
  readonly port?: number;
  readonly position: Position;
  readonly pools: readonly string[];
  /** A pool that it refers to, but that the configuration does not define. */
  readonly undefinedPool?: string;
}

/**
 * How a proxy connects to a server. `tls` accepts lnd's self-signed certificate, either by skipping
 * verification or by trusting it explicitly. `public-tls` only accepts certificates from public
 * CAs.
 */
export type Transport = "plain" | "tls" | "public-tls";

/** A pattern that a health check looks for in the response body. */
export interface BodyMatch {
  readonly pattern: string;
  readonly isRegex: boolean;
  readonly isNegated: boolean;
}

/** How a proxy decides whether a server gets traffic. */
export type PoolCheck =
  /** No health check, or only passive detection of failed requests. */
  | { readonly kind: "none" | "passive"; readonly position: Position }
  | { readonly kind: "tcp"; readonly position: Position; readonly port?: number }
  /** An external program decides. `reason` completes the sentence "backend lnd …". */
  | { readonly kind: "unknown"; readonly position: Position; readonly reason: string }
  | { readonly kind: "grpc"; readonly position: Position; readonly port?: number }
  | HttpCheck;

export interface HttpCheck {
  readonly kind: "http";
  readonly position: Position;
  readonly requestPosition: Position;
  readonly method: string;
  readonly path: string;
  readonly port?: number;
  /** Default: `tls`. */
  readonly transport?: Transport;
  /** Returns whether a status code passes. Default: 200 to 399. */
  readonly acceptsStatus?: (status: number) => boolean;
  readonly bodies: readonly BodyMatch[];
  readonly hasMacaroon: boolean;
}

/** An idle timeout of a proxy. */
export interface IdleLimit {
  /** The directive's name, such as `timeout server`. */
  readonly name: string;
  readonly ms: number;
  /** Undefined if the proxy's default applies. */
  readonly position?: Position;
  /** Whether lnd's keepalive pings pass through and reset the timeout, as gRPC's do in TCP mode. */
  readonly passesPings: boolean;
  /** The streams that it cuts, if it spares SubscribeState, such as `two-way streams`. */
  readonly onlyCuts?: string;
  /** Default: the pool's fix for PROXY004. */
  readonly fix?: ProxyFix;
  edit?(ms: number): Edit;
}

/** The shortest acceptable idle timeout. A state stream can be silent for days. */
const minIdleTimeoutMs = 3_600_000;
/** The shortest acceptable idle timeout if pings reset it. lnd pings idle gRPC clients every minute. */
const minIdleTimeoutWithPingsMs = 120_000;

/** Returns whether an idle timeout would close streams that clients rely on. */
export function isIdleTimeoutTooShort({ ms, passesPings }: IdleLimit): boolean {
  return ms > 0 && ms < (passesPings ? minIdleTimeoutWithPingsMs : minIdleTimeoutMs);
}

/** Returns whether a port is lnd's gRPC port, 10009, or a nearby one as used by further nodes. */
export function isGrpcPort(port: number | undefined): boolean {
  return port !== undefined && port >= 10_000 && port < 10_100;
}

/** lnd's default peer-to-peer port, which a standby does not open. */
export const peerPort = 9735;

/** Returns whether a port is typical of lnd's REST API: 8080, a nearby one, or 8443. */
export function isRestPort(port: number | undefined): boolean {
  return port !== undefined && ((port >= 8000 && port < 8100) || port === 8443);
}

/** How to fix a rule violation in one proxy's configuration. */
export interface ProxyFix {
  /** Advice specific to this proxy. Default: the rule's advice. */
  readonly advice?: string;
  readonly edits?: readonly Edit[];
}

/** A directive that makes a pool depend on other files, hosts or variables, which even a run lacks. */
export interface UnevaluatedDirective {
  readonly name: string;
  readonly position: Position;
  /** What the user can do to get a verdict. Default: `check a copy without it`. */
  readonly remedy?: string;
}

/** A Kubernetes object, such as an Ingress, that configures a controller's proxy. */
export interface ProxyObject {
  /** Its kind and name. */
  readonly name: string;
  readonly position: Position;
  /** Whether it only passes TLS through to one Service, so that the proxy never sees a request. */
  readonly isPassthrough: boolean;
}

/** A setting in a proxy's configuration, named as a message quotes it. */
export interface ProxySetting {
  readonly name: string;
  readonly position: Position;
  /** What it takes for the setting to do harm, if the file does not determine that. */
  readonly condition?: string;
  /** Default: the pool's fix for the rule. */
  readonly fix?: ProxyFix;
}

/** A setting that keeps requests from a server after failed ones, whatever its health check says. */
export interface FailurePenalty extends ProxySetting {
  readonly ms: number;
  /** The number of failed requests that trigger it. */
  readonly failures: number;
}

/** The header that carries the macaroon in each of lnd's APIs, in lower case. */
export const macaroonHeaders = { grpc: "macaroon", rest: "grpc-metadata-macaroon" } as const;

/** A group of servers that a proxy balances between, independent of the proxy's format. */
export interface ProxiedPool {
  /** The pool's name in reports, such as `backend lnd_grpc`. */
  readonly subject: string;
  /** Whether the pool is unnamed, in which case `subject` contains its address. */
  readonly isAnonymous?: boolean;
  readonly position: Position;
  readonly servers: readonly PooledServer[];
  readonly check: PoolCheck;
  /** How requests reach a server. Undefined if the proxy passes TLS through, or if it is unknown. */
  readonly transport?: Transport;
  /** Whether the proxy verifies every server's certificate against one trusted file. Default: false. */
  readonly verifiesServers?: boolean;
  /** Whether it accepts any server. Default: unless its text names a file that it trusts. */
  readonly skipsVerification?: boolean;
  /** Where the transport is configured. Default: at the first server. */
  readonly transportPosition?: Position;
  /** How long a dead server may keep getting traffic. Undefined if there is no known check schedule. */
  readonly detectMs?: number;
  /** Where the detection time is configured. */
  readonly detectPosition?: Position;
  /** How `detectMs` was calculated, for messages. */
  readonly detectFormula?: string;
  /** Whether open connections to a server are closed when it is marked down. */
  readonly cutsSessions: boolean;
  /** Whether the proxy has no option to close open connections. Default: false. */
  readonly cannotCloseConnections?: boolean;
  readonly idleLimits: readonly IdleLimit[];
  /** If Traefik's labels define it, the dynamic configuration that stands for all of them in a run. */
  readonly labelConfig?: string;
  /** A way for traffic to reach a server despite its failed health check. */
  readonly leak?: { readonly message: string; readonly position: Position };
  /** A setting that adds TLS to connections whose own TLS the proxy does not terminate. */
  readonly secondTls?: ProxySetting | undefined;
  /** A setting that holds back the messages of REST streams. */
  readonly responseBuffer?: ProxySetting | undefined;
  /** A setting that limits how much a client can send on one two-way stream. */
  readonly streamSizeLimit?: ProxySetting | undefined;
  /** A setting that repeats a request after it has been sent. */
  readonly retry?: ProxySetting | undefined;
  /** HAProxy's `mode http` on a backend for gRPC, which makes clients repeat a write. */
  readonly grpcInHttpMode?: ProxySetting | undefined;
  readonly failurePenalty?: FailurePenalty | undefined;
  /** A setting that removes the macaroon from requests. */
  readonly macaroonRemoval?: ProxySetting | undefined;
  /** A route that refuses WebSockets. */
  readonly webSocketRefusal?: ProxySetting | undefined;
  /** Whether something behind the proxy selects the node, such as a Kubernetes Service. */
  readonly choosesElsewhere?: boolean;
  /** Whether the checked files show that lnd listens at a server's address. Default: false. */
  readonly isKnownLnd?: boolean;
  /** Whether a comment marks the backend as `leaderlab proxy`. */
  readonly saysLeaderProxy?: boolean;
  /** The source text of the pool and its frontends, which is searched for mentions of lnd. */
  readonly ownText?: string;
  readonly fileText?: string;
  /** Any of these makes a pass inconclusive. Default: none. */
  readonly unevaluated?: readonly UnevaluatedDirective[];
  /** Undefined for a pool of a configuration file or of labels. */
  readonly object?: ProxyObject;
  readonly fixes: { readonly [Id in RuleId]?: ProxyFix };
}

/** Returns whether a health check asks `leaderlab proxy`, for which the status code alone is enough. */
export const checksLeaderProxy = (check: { readonly kind: string; readonly path?: string }) =>
  check.kind === "http" && /^\/(?:leader|ready)$/.test(check.path ?? "");

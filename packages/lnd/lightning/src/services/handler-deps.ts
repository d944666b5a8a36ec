import {
  type LndConfig,
  LndError,
  type LndRelease,
  type LogLevels,
  type MiddlewareChain,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import type { NodeInfo } from "../node/describe-node.ts";
import type { NodeServices } from "../node/node-services.ts";

/** The dependencies of the RPC handlers. */
export interface HandlerDeps {
  /** Returns the node's current info. Call it per request, because it changes. */
  getNodeInfo(): NodeInfo;
  /** Returns the node's services. Throws an `LndError` until the wallet is unlocked. */
  getServices(): NodeServices;
  /** Begins a graceful shutdown, after the response to the current call has been sent. */
  requestShutdown(cause: "stopRequest"): void;
  readonly middleware: MiddlewareChain;
  readonly release: LndRelease;
  readonly logLevels: LogLevels;
  /** Returns the last lines of the node's log, oldest first. */
  readonly readLog?: () => readonly string[];
  /** Returns the node's flags, with passwords redacted. */
  describeFlags(): Readonly<Record<string, string>>;
  /** False with `--no-macaroons`. */
  readonly hasMacaroons: boolean;
  readonly config: Pick<LndConfig, "db" | "release">;
}

/** A subset of the handlers of lnd's Lightning service. */
export type LightningHandlers = Handlers<lnd.LightningService>;

/**
 * Returns the node's services for a call that requires SERVER_ACTIVE. Throws an `LndError` before
 * then.
 */
export function requireStarted({ getNodeInfo, getServices }: HandlerDeps): NodeServices {
  if (!getNodeInfo().isServing) throw new LndError("serverStarting");
  return getServices();
}

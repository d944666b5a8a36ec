import {
  LndError,
  type LndRelease,
  type LogLevels,
  type MiddlewareChain,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import type { NodeFacts } from "../../node/describe-node.ts";
import type { NodeServices } from "../../node/node-services.ts";

/** What lnd's services need. */
export interface LightningParts {
  /** Read at each call, since it is known only when the wallet is open. */
  facts(): NodeFacts;
  /** Throws LndError while the wallet is not open: then only StopDaemon passes the state check. */
  served(): NodeServices;
  /** Begins a graceful stop; the call is answered first. */
  requestShutdown(): void;
  readonly middleware: MiddlewareChain;
  readonly release: LndRelease;
  readonly logLevels: LogLevels;
  /** The node's flags, without passwords. */
  describeFlags(): Readonly<Record<string, string>>;
  /** `--no-macaroons` */
  readonly hasMacaroons: boolean;
}

/** Some of the calls of lnd's Lightning service. */
export type LightningHandlers = Handlers<lnd.LightningService>;

/** The node's services, for a call that needs SERVER_ACTIVE. Throws LndError before that. */
export function started({ facts, served }: LightningParts): NodeServices {
  if (!facts().isServing) throw new LndError("serverStarting");
  return served();
}

import { type BuiltInDeps, createBuiltInEndpoints } from "@leaderlab/lnd-node";
import type { Endpoint } from "@leaderlab/rpc";
import type { HandlerDeps } from "./handler-deps.ts";
import { createLndEndpoints } from "./lnd-services.ts";

/** Lists every endpoint without starting a node, for generated docs. Do not call the handlers. */
export function listEndpoints(): readonly Endpoint[] {
  return createLndEndpoints(createBuiltInEndpoints({} as BuiltInDeps), {} as HandlerDeps);
}

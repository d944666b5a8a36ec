import { type BuiltInDeps, createBuiltInEndpoints, type LndRelease } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import type { Endpoint } from "@leaderlab/rpc";
import { hasMethod } from "../versions/as-version.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { createLndEndpoints } from "./lnd-services.ts";

/** Lists every endpoint without starting a node. Do not call the handlers. */
export function listEndpoints(): readonly Endpoint[] {
  return createLndEndpoints(createBuiltInEndpoints({} as BuiltInDeps), {} as HandlerDeps);
}

/** Lists the methods that a simulated node of this release has a handler for. */
export function listSimulatedMethods(release: LndRelease): readonly MethodDefinition[] {
  return listEndpoints().flatMap(({ method, handler }) =>
    handler && hasMethod(release, method.path) ? method : [],
  );
}

/** Lists the methods that a real lnd of this release has. */
export function listMethods(release: LndRelease): readonly MethodDefinition[] {
  return listEndpoints().flatMap(({ method }) => (hasMethod(release, method.path) ? method : []));
}

import { isGrpcPort, isRestPort } from "../../model/deployment/proxied-pool.ts";
import type { Protocol } from "./answers.ts";

/** Clues about which of lnd's two protocols something carries. */
export interface TrafficHints {
  readonly ports: readonly (number | undefined)[];
  readonly names: readonly string[];
  /** The protocol when no clue decides. */
  readonly otherwise: Protocol;
}

/** gRPC or REST, by lnd's ports, by names, or the given default. */
export function trafficOf({ ports, names, otherwise }: TrafficHints): Protocol {
  const known = ports.find((port) => isGrpcPort(port) || isRestPort(port));
  if (known !== undefined) return isGrpcPort(known) ? "grpc" : "rest";
  const all = names.join(" ");
  if (/grpc|rpc/i.test(all)) return "grpc";
  return /rest|http|api/i.test(all) ? "rest" : otherwise;
}

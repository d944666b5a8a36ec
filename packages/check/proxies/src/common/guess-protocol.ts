import { isGrpcPort, isRestPort, type Protocol } from "@leaderlab/check-model";

/** Hints about whether a pool carries gRPC or REST. */
export interface TrafficHints {
  readonly ports: readonly (number | undefined)[];
  readonly names: readonly string[];
  readonly otherwise: Protocol;
}

/** Guesses the protocol from lnd's ports, and then from names. */
export function guessProtocol({ ports, names, otherwise }: TrafficHints): Protocol {
  const lndPort = ports.find((port) => isGrpcPort(port) || isRestPort(port));
  if (lndPort !== undefined) return isGrpcPort(lndPort) ? "grpc" : "rest";
  const joinedNames = names.join(" ");
  if (/grpc|rpc/i.test(joinedNames)) return "grpc";
  return /rest|http|api/i.test(joinedNames) ? "rest" : otherwise;
}

import { statesWithTraffic } from "@leaderlab/lnd-timing";
import type { TrafficContract } from "../../model/check-report.ts";

/** A node in a configuration. */
export interface NamedNode {
  readonly name: string;
  readonly host: string;
  readonly grpcPort: number;
  readonly restPort: number;
}

/** The address of a `leaderlab proxy`. */
export interface LeaderProxyAddress {
  readonly host: string;
  readonly grpcPort: number;
  readonly restPort: number;
  readonly adminPort: number;
}

/** The options of a reference configuration. */
export interface GenerateOptions {
  /** Two or more. */
  readonly nodes: readonly NamedNode[];
  /** Where clients connect; an empty host means every address. */
  readonly listen: { readonly host: string; readonly grpcPort: number; readonly restPort: number };
  readonly contract: TrafficContract;
  readonly leaderProxy: LeaderProxyAddress;
}

/** Defaults for options that are not given. */
export const generateDefaults: GenerateOptions = {
  nodes: [1, 2, 3].map((last) => ({
    name: `lnd-${last}`,
    host: `10.0.0.${last}`,
    grpcPort: 10_009,
    restPort: 8080,
  })),
  listen: { host: "", grpcPort: 10_009, restPort: 8080 },
  contract: "serving",
  leaderProxy: { host: "127.0.0.1", grpcPort: 11_009, restPort: 8090, adminPort: 9110 },
};

/**
 * A pattern for the response body of a node that should get traffic: a text or, for several states, a regular
 * expression.
 */
export function bodyPattern(contract: TrafficContract): { text: string; isRegex: boolean } {
  return contract === "serving"
    ? { text: '"state":"SERVER_ACTIVE"', isRegex: false }
    : { text: `"state":"(${statesWithTraffic(contract).join("|")})"`, isRegex: true };
}

/** The command that starts the proxy to which a configuration forwards. */
export function leaderProxyCommand({
  nodes,
  leaderProxy,
  contract,
}: GenerateOptions): readonly string[] {
  const { host, grpcPort, restPort, adminPort } = leaderProxy;
  return [
    "leaderlab proxy",
    ...nodes.map(
      ({ name, host: node, grpcPort: grpc, restPort: rest }) =>
        `--backend ${name}=${node}:${grpc},${node}:${rest}`,
    ),
    `--grpc ${host}:${grpcPort} --rest ${host}:${restPort} --admin ${host}:${adminPort}`,
    ...(contract === "serving" ? [] : [`--contract ${contract}`]),
  ];
}

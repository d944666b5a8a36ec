import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";

/** The placeholder of `--node` in the commands that need to know where a node listens. */
export const nodeAddressForm = "[NAME=]HOST[:GRPC[:REST]]";

/** lnd's default ports. */
export const defaultNodePorts = { grpcPort: 10_009, restPort: 8080 } as const;

/** A value of `--node`. The parts that it leaves out are absent. */
export interface NodeAddress {
  readonly name?: string;
  readonly host: string;
  readonly grpcPort?: number;
  readonly restPort?: number;
}

const hostPattern = /^((?!\d+$)\w[\w.-]*|\[[\da-f:.]+\]|[\da-f]*:[\da-f:]*:[\da-f.]+)$/i;

/** Parses `[NAME=]HOST[:GRPC[:REST]]`. Throws a UsageError that mentions the flag and its `form`. */
export function parseNodeAddress(
  text: string,
  flagName: string,
  form = nodeAddressForm,
): NodeAddress {
  const [, name, host = "", grpc, rest] =
    /^(?:([^=]+)=)?(.+?)(?::(\d+)(?::(\d+))?)?$/.exec(text) ?? [];
  if (!hostPattern.test(host)) {
    throw new UsageError(
      `--${flagName} takes ${form}, such as lnd-1=127.0.0.1:10009:8080, not ${quoteInput(text)}`,
    );
  }
  const parsePort = (digits: string) => {
    if (Number(digits) > 0 && Number(digits) < 65_536) return Number(digits);
    throw new UsageError(`--${flagName}: ${digits} is not a valid port`);
  };
  return {
    ...(name !== undefined && { name }),
    host,
    ...(grpc !== undefined && { grpcPort: parsePort(grpc) }),
    ...(rest !== undefined && { restPort: parsePort(rest) }),
  };
}

import { ListenError } from "@leaderlab/lnd-sim";
import type { LabSettings } from "../options/lab-settings.ts";

/** Returns advice for a failure to listen on a port, or undefined for any other error. */
export function explainListenError(error: unknown, options: LabSettings): string | undefined {
  if (error instanceof ListenError) {
    const flag = error.place.flag === "restlisten" ? "--rest-port" : "--rpc-port";
    return describePortInUse(error.place.address.split(":").at(-1) ?? "", flag);
  }
  const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  // The errors of a Unix socket, such as a file lock, have the port -1.
  if (code === undefined || port === undefined || port < 0) return undefined;
  const isProxyPort = Object.values(options.proxy ?? {}).includes(port);
  const otherFlag = port === options.bitcoindPort ? "--bitcoind-port" : "--etcd-port";
  const flag = port === options.webPort ? "--port" : isProxyPort ? "--proxy-ports" : otherFlag;
  if (code === "EADDRINUSE") return describePortInUse(String(port), flag);
  return `cannot listen on port ${port} (${code}); choose another one with ${flag}`;
}

function describePortInUse(port: string, flag: string): string {
  return `port ${port} is in use; choose another one with ${flag} (0 picks a free one)`;
}

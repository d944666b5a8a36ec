import { ListenError } from "@leaderlab/lnd-node";
import type { LabMessage } from "../messages/lab-message.ts";
import type { LabSettings } from "../options/lab-settings.ts";

/** Returns advice for a failure to listen on a port, or undefined for any other error. */
export function explainListenError(error: unknown, options: LabSettings): LabMessage | undefined {
  if (error instanceof ListenError) {
    const option = error.place.flag === "restlisten" ? "restPort" : "rpcPort";
    return describePortInUse(error.place.address.split(":").at(-1) ?? "", option);
  }
  const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  // The errors of a Unix socket, such as a file lock, have the port -1.
  if (code === undefined || port === undefined || port < 0) return undefined;
  const isProxyPort = Object.values(options.proxy ?? {}).includes(port);
  const other = port === options.bitcoindPort ? "bitcoindPort" : "etcdPort";
  const option = port === options.webPort ? "port" : isProxyPort ? "proxyPorts" : other;
  if (code === "EADDRINUSE") return describePortInUse(String(port), option);
  return (spell) =>
    `cannot listen on port ${port} (${code}); choose another one with ${spell(option)}`;
}

function describePortInUse(port: string, option: string): LabMessage {
  return (spell) =>
    `port ${port} is in use; choose another one with ${spell(option)} (0 picks a free one)`;
}

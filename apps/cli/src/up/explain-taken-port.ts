import { ListenError } from "@leaderlab/lnd-sim";
import { defaultWebPort, type UpOptions } from "./up-options.ts";

/** What to do about a port that is in use; undefined for other errors. */
export function explainTakenPort(error: unknown, options: UpOptions): string | undefined {
  if (error instanceof ListenError) {
    const flag = error.place.flag === "restlisten" ? "--rest-port" : "--rpc-port";
    return taken(error.place.address.split(":").at(-1) ?? "", flag);
  }
  const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  if (code === undefined || port === undefined) return undefined;
  const isOfProxy = Object.values(options.proxy ?? {}).includes(port);
  const { webPort = defaultWebPort } = options;
  const flag = port === webPort ? "--port" : isOfProxy ? "--proxy-ports" : "--etcd-port";
  if (code === "EADDRINUSE") return taken(String(port), flag);
  return `cannot listen on port ${port} (${code}); choose another one with ${flag}`;
}

function taken(port: string, flag: string): string {
  return `port ${port} is in use; choose another one with ${flag} (0 picks a free one)`;
}

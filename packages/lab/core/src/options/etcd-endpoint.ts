import { quoteInput } from "@leaderlab/text";
import { OptionError } from "../messages/lab-error.ts";

const maxPort = 65_535;

/** Parses an etcd URL into `host:port` and whether it uses TLS. Throws an OptionError. */
export function parseEtcdEndpoint(url: string): { address: string; isTls: boolean } {
  const [, scheme = "http", host, port] =
    /^(?:(https?):\/\/)?(\[[0-9a-fA-F:]+\]|[A-Za-z0-9._-]+):(\d{1,5})\/?$/.exec(url.trim()) ?? [];
  if (host === undefined || Number(port) > maxPort) {
    if (url.includes("@"))
      throw new OptionError(
        (spell) =>
          `${spell("etcd")} takes a URL without credentials; pass them with ${spell("etcdUser")}`,
      );
    throw new OptionError(
      (spell) =>
        `${spell("etcd")} takes a URL such as http://127.0.0.1:2379, not ${quoteInput(url)}`,
    );
  }
  return { address: `${host}:${port}`, isTls: scheme === "https" };
}

/** Parses `NAME:PASSWORD`. Throws an OptionError. */
export function parseEtcdUser(
  text: string | undefined,
): { name: string; password: string } | undefined {
  if (text === undefined) return undefined;
  const colon = text.indexOf(":");
  if (colon < 1) throw new OptionError((spell) => `${spell("etcdUser")} takes NAME:PASSWORD`);
  return { name: text.slice(0, colon), password: text.slice(colon + 1) };
}

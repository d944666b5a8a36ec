import { quoteInput } from "@leaderlab/text";
import { OptionError } from "../messages/lab-error.ts";

const maxPort = 65_535;

interface EtcdAddress {
  readonly address: string;
  readonly isTls: boolean;
}

/** Parses comma-separated etcd URLs into `host:port` and whether each uses TLS. Throws an OptionError. */
export function parseEtcdEndpoints(lists: readonly string[]): EtcdAddress[] {
  // A password may contain a comma, so a later error could quote a part of it.
  if (lists.some((list) => list.includes("@")))
    throw new OptionError(
      (spell) =>
        `${spell("etcd")} takes a URL without credentials; pass them with ${spell("etcdUser")}`,
    );
  return lists.flatMap((list) => list.split(",")).map(parseEtcdEndpoint);
}

function parseEtcdEndpoint(url: string): EtcdAddress {
  const [, scheme = "http", host, port] =
    /^(?:(https?):\/\/)?(\[[0-9a-fA-F:]+\]|[A-Za-z0-9._-]+):(\d{1,5})\/?$/.exec(url.trim()) ?? [];
  if (host === undefined || Number(port) > maxPort) {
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

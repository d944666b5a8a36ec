/** Parses the options that are text in a notation of their own. Each function throws an OptionError. */

import { isIP } from "node:net";
import { maxFolderBytes } from "@leaderlab/lnd-node/folder-limits";
import {
  type ChannelOrder,
  parseChannelOrder,
  peerNameAdvice,
  peerNamePattern,
} from "@leaderlab/lnd-sim/network-options";
import { quoteInput } from "@leaderlab/text";
import { OptionError } from "../messages/lab-error.ts";
import { loopback } from "./lab-options.ts";

const maxPeers = 10;

export function readPeers(names: readonly string[]): readonly string[] {
  const invalid = names.find((name) => !peerNamePattern.test(name));
  if (invalid !== undefined) {
    throw new OptionError(
      (spell) =>
        `${spell("peers")} takes names of ${peerNameAdvice}: ${quoteInput(invalid)}. Choose another name; it need not match a container's.`,
    );
  }
  if (names.length > maxPeers)
    throw new OptionError((spell) => `${spell("peers")} takes ${maxPeers} names at most`);
  return names;
}

export function readChannel(text: string | ChannelOrder): ChannelOrder {
  const order = typeof text === "string" ? parseChannelOrder(text) : text;
  if (order !== undefined) return order;
  throw new OptionError(
    (spell) =>
      `${spell("channels")} takes FROM:TO=SATOSHIS, such as lnd:bob=1000000, not ${quoteInput(String(text))}`,
  );
}

export function readFolder(path: string): string {
  if (Buffer.byteLength(path) <= maxFolderBytes) return path;
  throw new OptionError(
    (spell) => `${spell("lightningNetwork")} takes a path of at most ${maxFolderBytes} bytes`,
  );
}

export function readListenAddress(text: string, name: string): string {
  const host = text === "localhost" ? loopback : text.replace(/^\[(.*)\]$/, "$1");
  if (isIP(host) !== 0 && !host.includes("%")) return host;
  throw new OptionError(
    (spell) =>
      `${spell(name)} takes an IP address without a port, such as 0.0.0.0 or 192.168.1.20, not ${quoteInput(text)}`,
  );
}

export function readCredentials(text: string, name: string) {
  const [, user, password] = /^([^:\p{Cc}]+):(\P{Cc}+)$/u.exec(text) ?? [];
  if (user !== undefined && password !== undefined) return { user, password };
  throw new OptionError((spell) => `${spell(name)} takes USER:PASSWORD, and neither may be empty`);
}

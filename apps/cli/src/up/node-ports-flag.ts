import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { type Flag, port } from "../command-line/flag.ts";

/** The first node's port, or the ports of some nodes by name. */
type NodePorts = number | Readonly<Record<string, number>>;

/** Defines `--rpc-port` or `--rest-port`. Repeated lists of names add up, and a repeated number wins. */
export function nodePortsFlag(protocol: string, first: number): Flag<NodePorts> {
  return {
    placeholder: "P",
    help: `The first node's ${protocol} port; the others count up. NAME=P,… gives nodes and peers ports of their own. Default: ${first}.`,
    read: (texts, name) =>
      texts.some((text) => text.includes("="))
        ? readNamedPorts(texts.join(","), name)
        : port(texts.at(-1) ?? String(first), name),
  };
}

function readNamedPorts(text: string, name: string): NodePorts {
  const entries = text.split(",").map((item) => {
    const [, node, value] = /^([^=]+)=(\d+)$/.exec(item.trim()) ?? [];
    if (node !== undefined && value !== undefined) return [node, port(value, name)] as const;
    throw new UsageError(
      `--${name} takes either one port or a list such as alice=10001,bob=11009, not ${quoteInput(text)}`,
    );
  });
  const ports = Object.fromEntries(entries);
  if (Object.keys(ports).length === entries.length) return ports;
  throw new UsageError(`--${name} names a node twice: ${quoteInput(text)}`);
}

import { formatInput } from "@leaderlab/text";
import { OptionError } from "../messages/lab-error.ts";
import type { LabOptions } from "./lab-options.ts";

const portOptions = ["rpcPort", "restPort"] as const;

/** An option that sets the nodes' ports. */
export type PortOption = (typeof portOptions)[number];

/** A port that the user has given to one node or peer. */
export interface OwnPort {
  readonly option: PortOption;
  readonly node: string;
  readonly port: number;
}

/** Lists the ports that the options give by name. Throws an OptionError if one is given twice. */
export function listOwnPorts(given: LabOptions): readonly OwnPort[] {
  const ports = portOptions.flatMap((option) =>
    Object.entries(typeof given[option] === "object" ? given[option] : {}).map(([node, port]) => ({
      option,
      node,
      port,
    })),
  );
  const users = new Map<number, OwnPort>();
  for (const item of ports) {
    const other = users.get(item.port);
    if (other !== undefined)
      throw new OptionError(
        (spell) =>
          `${spell(item.option)} gives port ${item.port} to ${formatInput(item.node)}, but ${spell(other.option)} has given it to ${formatInput(other.node)}`,
      );
    if (item.port !== 0) users.set(item.port, item);
  }
  return ports;
}

/** Returns a node's own port, if it has one. */
export const findOwnPort = (ports: readonly OwnPort[], option: PortOption, node: string) =>
  ports.find((item) => item.option === option && item.node === node)?.port;

/** Throws an OptionError if a port belongs to none of the lab's nodes and peers. */
export function checkOwnPorts(ports: readonly OwnPort[], names: readonly string[]): void {
  const stray = ports.find(({ node }) => !names.includes(node));
  if (stray === undefined) return;
  throw new OptionError(
    (spell) =>
      `${spell(stray.option)} names ${formatInput(stray.node)}, but the lab has ${names.length > 0 ? `only ${names.join(", ")}` : "no nodes"}`,
  );
}

/** Returns the key under which a stored lab keeps a node's own port. */
export const toPortKey = ({ option, node }: OwnPort) => `${option} ${node}`;

/** Whether a stored port's key comes from `toPortKey`. */
export const isPortKey = (key: string) => key.includes(" ");

/** Lists the stored ports of single nodes, except for an option that this start sets again. */
export function inheritOwnPorts(
  stored: Readonly<Record<string, number>>,
  given: LabOptions,
): readonly OwnPort[] {
  return Object.entries(stored).flatMap(([key, port]) => {
    const [name, node] = key.split(" ");
    const option = portOptions.find((item) => item === name && given[item] === undefined);
    return option && node ? [{ option, node, port }] : [];
  });
}

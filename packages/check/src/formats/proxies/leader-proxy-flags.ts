import type { DeployedProxy } from "../../model/deployment/host.ts";
import type { PooledServer, ProxiedPool } from "../../model/deployment/proxied-pool.ts";
import type { Position } from "../../model/finding.ts";
import { parseHostAddress } from "./text/address.ts";

export interface CommandWord {
  readonly text: string;
  readonly position: Position;
}

const defaultPorts = { grpc: 11_009, rest: 8090 } as const;

/** Reads the nodes and listeners of `leaderlab proxy` from its flags. Returns undefined for another command. */
export function readLeaderProxy(
  image: string,
  words: readonly CommandWord[],
): DeployedProxy | undefined {
  const command = words.find(({ text }) => text === "proxy");
  const isLeaderlab = [image, ...words.map(({ text }) => text)].join().includes("leaderlab");
  if (command === undefined || !isLeaderlab) return undefined;
  const findValues = (flag: string) =>
    words.flatMap(({ text, position }, index): readonly CommandWord[] => {
      if (text === `--${flag}`) return words.slice(index + 1, index + 2);
      return text.startsWith(`--${flag}=`) ? [{ text: text.slice(flag.length + 3), position }] : [];
    });
  const nodes = ["node", "backend"].flatMap(findValues).map(parseNode);
  const frontends = (["grpc", "rest"] as const).flatMap((protocol) => {
    const servers = nodes.flatMap((node) => node[protocol] ?? []);
    if (servers.length === 0) return [];
    const { text, position } = findValues(protocol).at(-1) ?? { ...command, text: "" };
    const { host, port = defaultPorts[protocol] } = parseHostAddress(
      /^\d*$/.test(text) ? `127.0.0.1:${text || defaultPorts[protocol]}` : text,
    );
    const pool: ProxiedPool = {
      subject: `leaderlab proxy, --${protocol}`,
      position: command.position,
      servers,
      check: { kind: "none", position: command.position },
      cutsSessions: true,
      idleLimits: [],
      fixes: {},
    };
    return [{ pool, listener: { name: protocol, host, port, position, pools: [pool.subject] } }];
  });
  return {
    kind: "leaderlab proxy",
    pools: frontends.map(({ pool }) => pool),
    listeners: frontends.map(({ listener }) => listener),
    files: [],
    notices: [],
  };
}

/** Parses `[NAME=]HOST[:GRPC[:REST]]` or `[NAME=]HOST:GRPC,HOST:REST`. */
function parseNode({ text, position }: CommandWord): { grpc: PooledServer; rest?: PooledServer } {
  const [first = "", second] = text.replace(/^[^=]*=/, "").split(",");
  const [, host = first, grpc, rest] = /^(\[.*\]|[^:]*)(?::(\d+))?(?::(\d+))?$/.exec(first) ?? [];
  const toServer = (address: string) => ({
    name: /^[^=]+(?==)/.exec(text)?.[0] ?? address,
    ...parseHostAddress(address),
    position,
  });
  // A bare host has both default ports, but `HOST:GRPC` has no REST port.
  const restPort = grpc === undefined ? 8080 : rest;
  const restAddress = second ?? (restPort && `${host}:${restPort}`);
  return {
    grpc: toServer(`${host}:${grpc ?? 10_009}`),
    ...(restAddress && { rest: toServer(restAddress) }),
  };
}

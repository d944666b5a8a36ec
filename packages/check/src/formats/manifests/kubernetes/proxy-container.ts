import { itemsAt, numberAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { commandWords, readImage } from "./container-facts.ts";

/** A container that runs `leaderlab proxy`. */
export interface ProxyContainer {
  readonly node: YamlNode;
  readonly adminPort: number;
  /** The ports for clients, by number and name. */
  readonly ports: readonly string[];
  /** Whether the proxy has backends in other pods, and so can reach every node. */
  readonly reachesAllNodes: boolean;
}

const defaultPorts = { admin: 9110, grpc: 11_009, rest: 8090 };

/** Reads a container's `leaderlab proxy` flags. Returns undefined if it runs something else. */
export function proxyContainer(node: YamlNode): ProxyContainer | undefined {
  const words = commandWords(node);
  const isLeaderlab =
    /leaderlab/.test(readImage(node).image ?? "") || words.some((word) => /leaderlab/.test(word));
  if (!isLeaderlab || !words.includes("proxy")) return undefined;
  const findValues = (flag: string) =>
    words.flatMap((word, index) => {
      if (word === `--${flag}`) return words[index + 1] ?? [];
      return word.startsWith(`--${flag}=`) ? word.slice(flag.length + 3) : [];
    });
  const getPort = (flag: keyof typeof defaultPorts) =>
    Number(/(\d+)$/.exec(findValues(flag)[0] ?? "")?.[1] ?? defaultPorts[flag]);
  const clientPorts = [getPort("grpc"), getPort("rest")];
  const names = itemsAt(node, "ports").flatMap((port) =>
    clientPorts.includes(numberAt(port, "containerPort") ?? Number.NaN)
      ? (textAt(port, "name") ?? [])
      : [],
  );
  const backends = ["node", "backend"]
    .flatMap(findValues)
    .map((backend) => backend.replace(/^[^=]*=/, ""));
  return {
    node,
    adminPort: getPort("admin"),
    ports: [...clientPorts.map(String), ...names],
    reachesAllNodes: backends.some((backend) => !/^(localhost|127\.|\[::1\])/.test(backend)),
  };
}

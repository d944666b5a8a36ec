import { itemsAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { imageOf, wordsOf } from "./container-facts.ts";

/** A container that runs `leaderlab proxy`. */
export interface ProxyContainer {
  readonly node: YamlNode;
  /** The port on which it says whether there is a leader. */
  readonly adminPort: number;
  /** The ports for clients, by number and name. */
  readonly ports: readonly string[];
  /** Whether it knows nodes outside of its own pod. */
  readonly knowsAll: boolean;
}

const defaults = { admin: 9110, grpc: 11_009, rest: 8090 };

/** What a container that runs `leaderlab proxy` does; undefined for any other container. */
export function proxyContainer(node: YamlNode): ProxyContainer | undefined {
  const words = wordsOf(node);
  const isLeaderlab =
    /leaderlab/.test(imageOf(node).image ?? "") || words.some((word) => /leaderlab/.test(word));
  if (!isLeaderlab || !words.includes("proxy")) return undefined;
  const valuesOf = (flag: string) =>
    words.flatMap((word, index) => {
      if (word === `--${flag}`) return words[index + 1] ?? [];
      return word.startsWith(`--${flag}=`) ? word.slice(flag.length + 3) : [];
    });
  const portOf = (flag: keyof typeof defaults) =>
    Number(/(\d+)$/.exec(valuesOf(flag)[0] ?? "")?.[1] ?? defaults[flag]);
  const own = [portOf("grpc"), portOf("rest")];
  const names = itemsAt(node, "ports").flatMap((port) =>
    own.includes(Number(textAt(port, "containerPort"))) ? (textAt(port, "name") ?? []) : [],
  );
  const backends = valuesOf("backend").map((backend) => backend.replace(/^[^=]*=/, ""));
  return {
    node,
    adminPort: portOf("admin"),
    ports: [...own.map(String), ...names],
    knowsAll: backends.some((backend) => !/^(localhost|127\.|\[::1\])/.test(backend)),
  };
}

import type { ProxyListener } from "@leaderlab/check-model";
import { parseHostAddress } from "../text/address.ts";
import { type HaproxyFile, lastLine, startsWith } from "./read-haproxy.ts";

/** Returns a listener for each address of a `bind` line, with the backends that it uses. */
export function haproxyListeners({ sections, at }: HaproxyFile): readonly ProxyListener[] {
  const backends = sections.filter(({ kind }) => kind === "backend" || kind === "listen");
  return sections.flatMap((section) => {
    const references = [
      ...section.lines.filter((line) => startsWith(line, "use_backend")),
      lastLine(section, "default_backend"),
    ].flatMap((line) => line?.words[1] ?? []);
    const isDynamic = references.some(({ text }) => /[%$]/.test(text));
    const used = backends.filter(
      (item) => item === section || isDynamic || references.some(({ text }) => text === item.name),
    );
    const dangling = references.find(({ text }) => !used.some(({ name }) => name === text));
    return section.lines
      .filter((line) => startsWith(line, "bind"))
      .flatMap(({ words, from, to }) =>
        (words[1]?.text ?? "").split(",").map((address) => ({
          name: section.name ?? "",
          ...parseHostAddress(address),
          position: at(from, to),
          pools: used.map(({ kind, name }) => `${kind} ${name ?? ""}`.trim()),
          ...(dangling && !isDynamic && { undefinedPool: dangling.text }),
        })),
      );
  });
}

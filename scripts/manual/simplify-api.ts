import type { ApiItem, ApiModule } from "./api-model.ts";

/** A union of strings that is longer than this is replaced by its name. */
const maxUnionLength = 60;

/** Says what the type `WithDurations` means, which is left out of the declarations. */
const durationsNote =
  'An option whose name ends in `Ms` or `Seconds` also takes text, such as `"30s"`.';

/**
 * Removes the noise that the compiler adds to a module's declarations, and restores the names of the
 * long unions that it spells out.
 */
export function simplify(module: ApiModule, modules: readonly ApiModule[]): ApiModule {
  const isShared = ({ name }: ApiItem) => module.shared.some((other) => other.name === name);
  const visible = [
    ...module.exports,
    ...modules.flatMap(({ exports }) => exports.filter(isShared)),
  ];
  const unionNames = new Map(
    visible.flatMap(({ name, signatures: [signature = ""] }) => {
      const union = /^type \w+ = (".*")$/.exec(signature)?.[1] ?? "";
      return union.length > maxUnionLength ? [[sortUnion(union), name] as const] : [];
    }),
  );
  const simplifyItem = <T extends ApiItem>(item: T): T => ({
    ...item,
    signatures: item.signatures.map((signature) =>
      signature
        .replace(/"[^"]*"( \| "[^"]*")+/g, (union) => {
          const name = unionNames.get(sortUnion(union));
          return name === undefined || name === item.name ? union : name;
        })
        .replace(/(\?: [^;?]*?) \| undefined(?=[;,)]|$)/g, "$1")
        .replace(/WithDurations<(\w+(?:<"\w+">)?)(?:, [^<>]+)?>/g, "$1")
        .replace(/readonly (?=\w+\??:)|;(?= })/g, ""),
    ),
  });
  const exports = module.exports.map((item) => ({
    ...simplifyItem(item),
    comment: takesDurations(item) ? `${item.comment}\n\n${durationsNote}` : item.comment,
    members: item.members.map(simplifyItem),
  }));
  return { ...module, exports };
}

function takesDurations({ signatures }: ApiItem): boolean {
  return signatures.some((signature) => signature.includes("WithDurations<"));
}

function sortUnion(union: string): string {
  return union.split(" | ").sort().join();
}

import { dirname, join } from "node:path/posix";
import type { SourceFile } from "./source-files.ts";

/** An import specifier and the file that contains it. */
export interface Import {
  readonly from: string;
  readonly specifier: string;
}

/** Every static and dynamic import of a file. */
export function importsOf({ path, text }: SourceFile): readonly Import[] {
  const pattern =
    /(?:^|\n)\s*(?:import|export)\s[^;]*?from\s+"([^"]+)"|(?:^|[^\w.])import\(\s*"([^"]+)"\s*\)|(?:^|\n)import\s+"([^"]+)"/g;
  return [...text.matchAll(pattern)].map((match) => ({
    from: path,
    specifier: match[1] ?? match[2] ?? match[3] ?? "",
  }));
}

/**
 * Resolves an import to a package name or a file path, such as `@leaderlab/clock` or
 * `packages/shared/rpc/src/routing/status.ts`.
 */
export function targetOf({ from, specifier }: Import): string {
  if (specifier.startsWith(".")) return join(dirname(from), specifier);
  const parts = specifier.split("/");
  return specifier.startsWith("@") ? parts.slice(0, 2).join("/") : (parts[0] ?? "");
}

/** The other groups that each group of packages may import, as documented in ARCHITECTURE.md. */
export const allowedImports: { readonly [group: string]: readonly string[] } = {
  shared: [],
  election: ["shared"],
  etcd: ["shared", "election"],
  bitcoin: ["shared"],
  lnd: ["shared", "election", "bitcoin"],
  cluster: ["shared", "election", "etcd", "bitcoin", "lnd"],
  lab: ["shared", "election", "bitcoin", "lnd", "cluster"],
  check: ["shared", "lnd", "cluster"],
  tools: ["shared", "etcd", "lnd", "cluster"],
};

/** The only files that may import each restricted npm package, among the packages that declare it. */
export const npmHomes: { readonly [name: string]: RegExp } = {
  "@grpc/proto-loader": /^packages\/shared\/proto\//,
  "@grpc/grpc-js": /^packages\/shared\/rpc\/|\/channel-factories\.ts$/,
  "@scure/btc-signer": /^packages\/bitcoin\/ledger\/|^test\//,
  asn1js: /\/encode-certificate\.ts$/,
  ws: /\/(web-socket-gateway|app-client)\.ts$|\.test\.ts$|^test\//,
  yaml: /\/(read-yaml|read-document|worst-run-file|yaml-document|judge-probe|scenario-schema\.test)\.ts$|^test\//,
  "@exodus/bytes": /\/(files\/src\/text|files\/source-of|worker\/simulation)\.ts$/,
  "fast-string-width": /\/wrap-text\.ts$/,
  picomatch: /\/includes\/find-files\.ts$/,
  jose: /\/jwt-tokens\.ts$/,
  bcryptjs: /\/bcrypt-passwords\.ts$/,
  etcd3: /\/etcd3-connection\.ts$|^test\//,
  pg: /^packages\/lnd\/node\/src\/db\/|^test\//,
  "@electric-sql/pglite": /\/embedded-postgres\.ts$|\/testing\//,
  "just-bash": /\/just-bash\.ts$/,
  "toml-eslint-parser": /\/read-toml\.ts$/,
  diff: /\/(fix-file|create-patch)\.ts$|\.test\.ts$/,
  "dockerfile-ast": /\/dockerfile\//,
  "@noble/ciphers": /\/(debug-package|channel-backup|portable-crypto)\.ts$/,
  zod: /^packages\/(cluster|lab\/core\/src\/api)\/|^apps\/page\//,
  uqr: /^apps\/page\/web\/develop\/qr-code\.tsx$/,
  preact: /^apps\/page\/web\//,
  "preact-render-to-string": /^apps\/page\/web\/prerender\.tsx$/,
  "d3-force": /^apps\/page\/src\/develop\/graph\/place-nodes\.ts$/,
  express: /^packages\/lab\/core\/src\/api\//,
};

/** Finds import cycles, including type-only imports. Each cycle is a list of paths. */
export function importCycles(files: readonly SourceFile[]): readonly (readonly string[])[] {
  const known = new Set(files.map(({ path }) => path));
  const edges = new Map(
    files.map((file) => [
      file.path,
      importsOf(file)
        .map(targetOf)
        .filter((target) => known.has(target) && target !== file.path),
    ]),
  );
  const cycles: string[][] = [];
  const finished = new Set<string>();
  const visit = (path: string, trail: readonly string[]): void => {
    const start = trail.indexOf(path);
    if (start >= 0) cycles.push([...trail.slice(start), path]);
    if (start >= 0 || finished.has(path)) return;
    for (const next of edges.get(path) ?? []) visit(next, [...trail, path]);
    finished.add(path);
  };
  for (const path of edges.keys()) visit(path, []);
  return cycles;
}

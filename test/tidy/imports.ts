import { dirname, join } from "node:path/posix";
import { packageOf, type SourceFile } from "./source-files.ts";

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
 * `packages/rpc/src/routing/status.ts`.
 */
export function targetOf({ from, specifier }: Import): string {
  if (specifier.startsWith(".")) return join(dirname(from), specifier);
  const parts = specifier.split("/");
  return specifier.startsWith("@") ? parts.slice(0, 2).join("/") : (parts[0] ?? "");
}

/** The workspace packages that each package may import, as documented in ARCHITECTURE.md. */
export const allowedImports: { readonly [name: string]: readonly string[] } = {
  clock: [],
  golang: [],
  secrets: [],
  bbolt: [],
  "etcd-core": ["golang"],
  raft: [],
  "etcd-member": ["clock", "etcd-core", "raft"],
  proto: [],
  "lnd-timing": ["clock", "golang"],
  ledger: [],
  bitcoind: ["clock", "files", "ledger"],
  rpc: ["clock", "files", "golang", "proto", "secrets"],
  election: ["clock", "options"],
  "etcd-server": [
    "clock",
    "golang",
    "bbolt",
    "etcd-core",
    "etcd-member",
    "proto",
    "rpc",
    "election",
    "options",
    "files",
  ],
  "lnd-node": [
    "clock",
    "election",
    "files",
    "golang",
    "ledger",
    "lnd-timing",
    "options",
    "proto",
    "rpc",
  ],
  "lnd-lightning": ["clock", "files", "golang", "ledger", "lnd-node", "proto", "rpc"],
  "lnd-sim": [
    "clock",
    "golang",
    "ledger",
    "lnd-lightning",
    "lnd-node",
    "options",
    "proto",
    "rpc",
    "secrets",
  ],
  lncli: ["clock", "files", "golang", "ledger", "proto", "rpc", "lnd-sim"],
  "leader-proxy": ["clock", "golang", "proto", "rpc", "election", "lnd-timing", "options"],
  experiments: [
    "clock",
    "election",
    "files",
    "lnd-cluster",
    "lnd-sim",
    "lnd-timing",
    "options",
    "proto",
    "rpc",
    "secrets",
  ],
  "lnd-cluster": [
    "clock",
    "proto",
    "rpc",
    "election",
    "etcd-core",
    "etcd-member",
    "etcd-server",
    "lnd-sim",
    "leader-proxy",
    "lnd-timing",
    "ledger",
    "options",
    "files",
  ],
  check: [
    "options",
    "clock",
    "files",
    "golang",
    "proto",
    "rpc",
    "lnd-timing",
    "lnd-sim",
    "lncli",
    "leader-proxy",
    "lnd-cluster",
    "secrets",
  ],
  drill: ["clock", "files", "leader-proxy", "lnd-timing", "options", "proto", "secrets"],
  race: ["clock", "lnd-cluster", "etcd-core", "files", "options", "secrets"],
  flows: ["clock", "lab", "options"],
  page: ["clock", "lnd-cluster", "experiments", "check", "lnd-sim", "lnd-timing", "options"],
  lab: [
    "bitcoind",
    "clock",
    "lnd-cluster",
    "election",
    "files",
    "golang",
    "ledger",
    "lnd-sim",
    "options",
    "proto",
    "rpc",
    "secrets",
  ],
  cli: [
    "lab",
    "clock",
    "golang",
    "proto",
    "rpc",
    "election",
    "etcd-server",
    "lnd-sim",
    "lnd-timing",
    "lncli",
    "bitcoind",
    "ledger",
    "lnd-cluster",
    "experiments",
    "leader-proxy",
    "check",
    "race",
    "drill",
    "options",
    "files",
    "secrets",
  ],
  "public-api": [
    "lab",
    "check",
    "cli",
    "clock",
    "lnd-cluster",
    "experiments",
    "flows",
    "election",
    "etcd-server",
    "leader-proxy",
    "lnd-sim",
    "lnd-timing",
    "proto",
    "race",
  ],
  options: ["clock", "secrets"],
  files: ["clock"],
};

/** The only place that may import each restricted npm package. */
export const npmHomes: { readonly [name: string]: RegExp } = {
  "@grpc/proto-loader": /^packages\/proto\//,
  "@grpc/grpc-js": /^packages\/(rpc\/|election\/src\/channel-factories\.ts$)/,
  "@peculiar/x509": /^packages\/rpc\/src\/certificate\.ts$/,
  ws: /^packages\/(rpc\/src\/gateway\/web-socket-gateway|check\/src\/harness\/proxies\/app-client)\.ts$|\.test\.ts$|^test\//,
  yaml: /^packages\/(etcd-server\/src\/command\/config\/read-yaml|lnd-cluster\/src\/formats\/read-document|experiments\/src\/timing\/worst-run-file|check\/src\/model\/files\/yaml-document)\.ts$|\/scenario-schema\.test\.ts$|^apps\/page\/src\/your-cluster\/judge-probe\.ts$|^test\//,
  "@exodus/bytes":
    /^packages\/(files\/src\/text|check\/src\/model\/files\/source-of)\.ts$|^apps\/page\/src\/worker\/simulation\.ts$/,
  "fast-string-width": /^packages\/options\/src\/wrap-text\.ts$/,
  picomatch: /^packages\/check\/src\/formats\/proxies\/includes\/find-files\.ts$/,
  jose: /^packages\/etcd-server\/src\/api\/auth\/jwt-tokens\.ts$/,
  bcryptjs: /^packages\/etcd-server\/src\/api\/auth\/bcrypt-passwords\.ts$/,
  etcd3: /^packages\/election\/src\/etcd3-connection\.ts$|^test\//,
  pg: /^packages\/lnd-node\/src\/db\/|^test\//,
  "@electric-sql/pglite":
    /^packages\/lnd-cluster\/src\/runtimes\/sockets\/embedded-postgres\.ts$|\/testing\//,
  "just-bash": /^packages\/check\/src\/harness\/scripts\/just-bash\.ts$/,
  "toml-eslint-parser": /^packages\/check\/src\/model\/files\/read-toml\.ts$/,
  diff: /^packages\/check\/src\/check\/fix\/(fix-file|create-patch)\.ts$|\.test\.ts$/,
  "dockerfile-ast": /^packages\/check\/src\/formats\/manifests\/dockerfile\//,
  "@noble/ciphers":
    /^packages\/(lncli\/src\/handlers\/debug-package|lnd-lightning\/src\/backup\/channel-backup|lnd-node\/src\/crypto\/portable-crypto)\.ts$/,
  zod: /^packages\/(lnd-cluster|experiments|check|lab\/src\/api)\/|^apps\/page\//,
  uqr: /^apps\/page\/web\/develop\/qr-code\.tsx$/,
  preact: /^apps\/page\/web\//,
  "preact-render-to-string": /^apps\/page\/web\/prerender\.tsx$/,
  "d3-force": /^apps\/page\/src\/develop\/graph\/place-nodes\.ts$/,
  express: /^packages\/lab\/src\/api\//,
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

/**
 * Returns a workspace package's short name (`clock` for `@leaderlab/clock`), or undefined if the
 * target is a third-party package or a file in the importing package.
 */
export function ownPackage(target: string, path: string): string | undefined {
  if (target.startsWith("@leaderlab/")) return target.slice("@leaderlab/".length);
  if (/^(packages|apps)\//.test(target) && packageOf(target) !== packageOf(path))
    return packageOf(target);
  return undefined;
}

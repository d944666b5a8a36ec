import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { API, type Project } from "typescript/sync";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** A name that a program can import from the npm package. */
export interface PublishedName {
  /** The entry point, such as `leaderlab/etcd`. */
  readonly module: string;
  readonly name: string;
  readonly kind: "value" | "type";
}

/** The entry points of the npm package, each with the path of its declaration file. */
export const entryPoints: ReadonlyMap<string, string> = new Map(
  Object.entries<{ readonly require?: { readonly types: string } }>(
    JSON.parse(readFileSync(join(root, "package.json"), "utf8")).exports,
  ).flatMap(([subpath, { require }]) =>
    require ? [[`leaderlab${subpath.slice(1)}`, join(root, require.types)] as const] : [],
  ),
);

/** Formats a name as a line of `entry-points.txt`. */
export function formatName({ module, name, kind }: PublishedName): string {
  return `${module} ${name} ${kind}`;
}

/** Reads the names that the package is meant to have. */
export function readSnapshot(): readonly PublishedName[] {
  return readFileSync(join(root, "test/compatibility/entry-points.txt"), "utf8")
    .split(/\r?\n/)
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => {
      const [module = "", name = "", kind] = line.split(" ");
      return { module, name, kind: kind === "value" ? kind : "type" };
    });
}

/** Returns a program that imports each name on a line of its own. */
export function importEach(names: readonly Pick<PublishedName, "module" | "name">[]): string {
  return names
    .map(({ module, name }, index) => `import type { ${name} as name${index} } from "${module}";\n`)
    .join("");
}

/** Asks the compiler what the built package exports. */
export async function listPublishedNames(): Promise<readonly PublishedName[]> {
  const names = withDeclarations(({ program, checker }) =>
    [...entryPoints].flatMap(([module, path]) => {
      const file = program.getSourceFile(path);
      const symbol = file && checker.getSymbolAtLocation(file);
      if (!symbol) throw new Error(`${path} is missing. Run \`npm run build\`.`);
      return checker.getExportsOfModule(symbol).map(({ name }) => ({ module, name }));
    }),
  );
  return Promise.all(
    names.map(async ({ module, name }) => ({
      module,
      name,
      kind: name in (await import(module)) ? ("value" as const) : ("type" as const),
    })),
  );
}

/** Loads the package's declarations into the compiler. */
function withDeclarations<Result>(use: (project: Project) => Result): Result {
  using folder = temporaryFolder();
  const config = join(folder.path, "tsconfig.json");
  const paths = Object.fromEntries([...entryPoints].map(([module, path]) => [module, [path]]));
  const compilerOptions = { module: "nodenext", types: [], paths };
  writeFileSync(config, JSON.stringify({ compilerOptions, files: [...entryPoints.values()] }));
  const api = new API({ cwd: folder.path });
  try {
    const [project] = api.createSnapshot({ openProjects: [config] }).getProjects();
    if (!project) throw new Error(`The compiler could not open ${config}.`);
    return use(project);
  } finally {
    api.close();
  }
}

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { pglitePackages } from "@leaderlab/cluster-core";
import { mapLinks } from "../scripts/manual/markdown.ts";
import { listWorkspaces, root, typeScriptFiles } from "./tidy/source-files.ts";

type Dependencies = Readonly<Record<string, string>>;

interface Manifest {
  readonly exports: Readonly<
    Record<string, string | { readonly require: { readonly types: string } }>
  >;
  readonly typesVersions: { readonly "*": Readonly<Record<string, readonly string[]>> };
  readonly dependencies: Dependencies;
  readonly peerDependencies: Dependencies;
}

/** The output of `npm pack --json` for one package. */
interface Packed {
  readonly files: readonly { readonly path: string }[];
}

const manifestOf = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
const manifest = manifestOf(".");
const packedFiles = listPackedFiles();

function listPackedFiles(): readonly string[] {
  const text = execFileSync("npm", ["pack", "--dry-run", "--json", "--ignore-scripts"], {
    cwd: root,
    encoding: "utf8",
  });
  // npm lists one package as an array, or by its name, depending on its version.
  const packed = JSON.parse(text) as Readonly<Record<string, Packed>>;
  return Object.values(packed).flatMap(({ files }) => files.map(({ path }) => path));
}

test("the package depends on the versions that the workspace is tested with", () => {
  const folders = listWorkspaces();
  const used = Object.assign({}, ...folders.map((folder) => manifestOf(folder).dependencies));
  const wanted = { ...manifest.dependencies, ...manifest.peerDependencies };
  // With "*", the package shares whichever copy the user's project has.
  const pinned = Object.entries(wanted)
    .filter(([, range]) => range !== "*")
    .map(([name, range]) => [name, range.split(" || ").at(-1)] as const);
  for (const [name, version] of pinned) assert.equal(used[name], version, name);
  assert.ok(pinned.some((row) => row.join("@") === pglitePackages[0]));
});

test("TypeScript finds the same types when it ignores exports, as it does for CommonJS", () => {
  const types = Object.entries(manifest.exports).flatMap(([subpath, target]) =>
    typeof target === "string" || subpath === "."
      ? []
      : [[subpath.slice(2), [target.require.types]]],
  );
  assert.deepEqual(manifest.typesVersions["*"], Object.fromEntries(types));
});

test("modules that are loaded by name are dependencies of the package", () => {
  const loaded = typeScriptFiles()
    .filter(({ path }) => /^(packages|apps)\/.*\/src\//.test(path) && !path.includes(".test."))
    .flatMap(({ text }) => [
      ...text.matchAll(/createRequire\(import\.meta\.url\)(?:\.resolve)?\(\s*"([^"]+)"/g),
    ])
    .map(([, name = ""]) => name);
  assert.ok(loaded.length >= 2);
  assert.deepEqual(
    loaded.filter((name) => !(name in manifest.dependencies || name in manifest.peerDependencies)),
    [],
  );
});

test("the package's types need no package that is not installed with it", () => {
  const folder = join(root, "dist", "types");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const needed = files
    .filter((path) => path.endsWith(".d.ts"))
    .flatMap((path) => [
      ...readFileSync(join(folder, path), "utf8").matchAll(/(?:from |import\()"(@?[^".][^"]*)"/g),
    ])
    .map(([, name = ""]) => name)
    .filter((name) => !name.startsWith("leaderlab/"))
    .map((name) => (name.startsWith("node:") ? "@types/node" : name))
    .map((name) => /^(@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? name);
  assert.ok(needed.length > 0);
  assert.deepEqual(
    [...new Set(needed)].filter((name) => !(name in manifest.dependencies)),
    [],
  );
});

test("the package has every module that the docs import, the page, and no more than is needed", () => {
  const pagesAndExamples = packedFiles.filter((path) =>
    /^(docs|examples)\/.*\.(md|js)$/.test(path),
  );
  const imported = pagesAndExamples.flatMap((path) => [
    ...readFileSync(join(root, path), "utf8").matchAll(/from "leaderlab(\/[^"]+)"/g),
  ]);
  assert.ok(imported.length > 10);
  for (const [, subpath] of imported) assert.ok(`.${subpath}` in manifest.exports, subpath);
  for (const path of ["LICENSE", "dist/site/index.html", "dist/site/lessons.json"])
    assert.ok(packedFiles.includes(path), path);
  const siteLicenses = readFileSync(join(root, "dist/site/LICENSES.txt"), "utf8");
  assert.match(
    siteLicenses,
    /^d3-force .*\n(?:.+\n)*\nCopyright[\s\S]*^preact [\s\S]*^uqr .*\n\nMIT/m,
  );
  assert.deepEqual(
    packedFiles.filter((path) =>
      /\.(cache|map|pyc)$|^(?!examples\/).*\.test\.\w+$|(?<!\.d)\.tsx?$/.test(path),
    ),
    [],
  );
});

test("the nightly audit, which omits development dependencies, covers every bundled package", () => {
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const { packages } = JSON.parse(read("package-lock.json"));
  const audited = Object.entries<{ version?: string; dev?: boolean }>(packages)
    .filter(([, { dev }]) => dev !== true)
    .map(([path, { version }]) => `${path.split("node_modules/").at(-1)} ${version}`);
  const licenses = read("dist/LICENSES.txt") + read("dist/site/LICENSES.txt");
  const bundled = licenses.match(/^\S+ \d+\.\d+\.\d+\S*(?= \(.*\)$)/gm) ?? [];
  assert.ok(bundled.length > 0);
  assert.deepEqual(
    bundled.filter((name) => !audited.includes(name)),
    [],
  );
});

test("every link and picture in the package's pages leads to a file in the package", () => {
  const pages = packedFiles.filter((path) => path.endsWith(".md"));
  assert.ok(pages.includes("README.md") && pages.includes("docs/README.md"));
  const dead: string[] = [];
  for (const page of pages) {
    mapLinks(readFileSync(join(root, page), "utf8"), (link) => {
      const target = join(dirname(page), link, ".");
      const isPacked = packedFiles.some((path) => path === target || path.startsWith(`${target}/`));
      if (!isPacked) dead.push(`${page}: ${link}`);
      return link;
    });
  }
  assert.deepEqual(dead, []);
});

test("the bundle has no long lines, because Node prints the line that threw an uncaught error", () => {
  const files = packedFiles.filter((path) => /^dist\/[^/]+\.js$/.test(path));
  assert.ok(files.includes("dist/index.js"));
  // esbuild counts an escape sequence as one character. It cannot wrap a regular expression, but a
  // line that only declares one cannot throw.
  const isLong = (line: string) => line.length > 1000 && !/^var \w+ = \/.*\/\w*;$/.test(line);
  assert.deepEqual(
    files.filter((path) => readFileSync(join(root, path), "utf8").split("\n").some(isLong)),
    [],
  );
});

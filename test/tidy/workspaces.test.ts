import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { allowedImports, importsOf, targetOf } from "./imports.ts";
import {
  findWorkspace,
  listWorkspaces,
  projectFiles,
  root,
  typeScriptFiles,
} from "./source-files.ts";

function readManifest(folder: string) {
  const {
    name,
    dependencies = {},
    devDependencies = {},
    exports = {},
  } = JSON.parse(readFileSync(`${root}/${folder}/package.json`, "utf8"));
  const forSource = Object.keys(dependencies);
  // A dependency on `@types/x` also allows importing types from `x`.
  const declared = [...forSource, ...Object.keys(devDependencies)].flatMap((dependency) => [
    dependency,
    dependency.replace(/^@types\//, ""),
  ]);
  return { name: String(name), forSource, declared, entries: Object.entries<unknown>(exports) };
}

const manifests = new Map(listWorkspaces().map((folder) => [folder, readManifest(folder)]));
const packages = [...manifests]
  .filter(([folder]) => folder.startsWith("packages/"))
  .map(([folder, manifest]) => {
    const [, group = "", leaf = ""] = folder.split("/");
    return { folder, group, leaf, ...manifest };
  });

test("a package is named after its folder, with or without its group", () => {
  const misnamed = packages.filter(
    ({ name, group, leaf }) =>
      ![`@leaderlab/${leaf}`, `@leaderlab/${group}-${leaf}`].includes(name),
  );
  assert.deepEqual(misnamed, []);
});

test("a workspace imports only what it declares", () => {
  const forTests = readManifest(".").declared;
  const undeclared = typeScriptFiles().flatMap((file) => {
    const manifest = manifests.get(findWorkspace(file.path) ?? "");
    if (manifest === undefined) return [];
    const isTest = /\.test\.ts$|\/testing\/|\/proto\/scripts\//.test(file.path);
    const isDeclared = (target: string) =>
      isTest
        ? [...manifest.declared, ...forTests].includes(target)
        : (target.startsWith("@leaderlab/") ? manifest.forSource : manifest.declared).includes(
            target,
          );
    return importsOf(file)
      .filter(({ specifier }) => !/^(\.|node:|#)/.test(specifier))
      .map(targetOf)
      .filter((target) => !isDeclared(target))
      .map((target) => `${file.path}: ${target}`);
  });
  assert.deepEqual(undeclared, []);
});

test("a package exports only what another workspace imports", () => {
  const importers = new Map<string, string>();
  for (const file of projectFiles().filter(({ path }) => /\.(tsx?|mjs)$/.test(path))) {
    for (const { specifier } of importsOf(file))
      importers.set(specifier, (importers.get(specifier) ?? "") + file.text);
  }
  const unused = packages.flatMap(({ folder, name, entries }) =>
    entries.flatMap(([subpath, file]) => {
      const specifier = name + subpath.slice(1);
      const words = new Set(importers.get(specifier)?.match(/\w+/g));
      if (words.size === 0) return [specifier];
      const text =
        typeof file === "string" ? readFileSync(`${root}/${folder}/${file}`, "utf8") : "";
      return [...text.matchAll(/^export (?:type )?\{([^}]+)\} from/gm)]
        .flatMap(([, list = ""]) => list.match(/\w+(?=,|\s*$)/g) ?? [])
        .filter((exported) => !words.has(exported))
        .map((exported) => `${specifier}: ${exported}`);
    }),
  );
  assert.deepEqual(unused, []);
});

test("a group depends on exactly the groups that it may import", () => {
  const groups = new Map(packages.map(({ name, group }) => [name, group]));
  for (const group of new Set(groups.values())) {
    const imported = packages
      .filter((item) => item.group === group)
      .flatMap(({ forSource }) => forSource.flatMap((name) => groups.get(name) ?? []))
      .filter((other) => other !== group);
    assert.deepEqual(new Set(imported), new Set(allowedImports[group]), group);
  }
});

test("no package depends on itself, even through others or for its tests", () => {
  const dependencies = new Map(packages.map(({ name, declared }) => [name, declared]));
  const cyclic = packages.filter(({ name, declared }) => {
    const reached = new Set(declared);
    for (const other of reached)
      for (const next of dependencies.get(other) ?? []) reached.add(next);
    return reached.has(name);
  });
  assert.deepEqual(
    cyclic.map(({ name }) => name),
    [],
  );
});

test("each package of check imports only those above it in its README", () => {
  const text = readFileSync(`${root}/packages/check/README.md`, "utf8");
  const order = [...text.matchAll(/^\| \[`([\w-]+)`\]/gm)].map(
    ([, leaf]) => `@leaderlab/check-${leaf}`,
  );
  for (const { name, declared } of packages.filter(({ group }) => group === "check")) {
    assert.ok(order.includes(name), `${name} is not listed`);
    assert.deepEqual(
      declared.filter((other) => order.indexOf(other) > order.indexOf(name)),
      [],
      name,
    );
  }
});

test("the pure state machines import nothing from Node, and take no clock", () => {
  const impure = typeScriptFiles()
    .filter(({ path }) => /^packages\/(etcd\/(core|raft)|bitcoin\/ledger)\//.test(path))
    .filter(({ path }) => !/\.test\.ts$|\/testing\//.test(path))
    .flatMap(importsOf)
    .filter(({ specifier }) => /^node:|^@leaderlab\/(?!golang$)/.test(specifier));
  assert.deepEqual(impure, []);
});

test("ARCHITECTURE.md names each group with what it may import", () => {
  const text = readFileSync(`${root}/ARCHITECTURE.md`, "utf8");
  const rows = [...text.matchAll(/^\| \[`(\w+)`\]\(packages\/\w+\) \|[^|]*\| ([^|]*) \|$/gm)];
  const stated = rows.map(([, group, names = ""]) => [
    group,
    names === "–" ? [] : names.split(", "),
  ]);
  assert.deepEqual(Object.fromEntries(stated), allowedImports);
});

test("every package has a README", () => {
  assert.deepEqual(
    packages
      .map(({ folder }) => folder)
      .filter((folder) => !existsSync(`${root}/${folder}/README.md`)),
    [],
  );
});

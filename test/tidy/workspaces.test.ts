import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { allowedImports, importsOf, targetOf } from "./imports.ts";
import { findWorkspace, listWorkspaces, root, typeScriptFiles } from "./source-files.ts";

function readManifest(folder: string) {
  const {
    name,
    dependencies = {},
    devDependencies = {},
  } = JSON.parse(readFileSync(`${root}/${folder}/package.json`, "utf8"));
  const forSource = Object.keys(dependencies);
  // A dependency on `@types/x` also allows importing types from `x`.
  const declared = [...forSource, ...Object.keys(devDependencies)].flatMap((dependency) => [
    dependency,
    dependency.replace(/^@types\//, ""),
  ]);
  return { name: String(name), forSource, declared };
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

test("the pure state machines import nothing from Node, and take no clock", () => {
  const impure = typeScriptFiles()
    .filter(({ path }) => /^packages\/(etcd\/(core|raft)|bitcoin\/ledger)\//.test(path))
    .filter(({ path }) => !/\.test\.ts$|\/testing\//.test(path))
    .flatMap(importsOf)
    .filter(({ specifier }) => /^node:|^@leaderlab\/(?!golang$)/.test(specifier));
  assert.deepEqual(impure, []);
});

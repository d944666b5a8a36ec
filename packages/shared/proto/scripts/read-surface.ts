import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import { lndSchema } from "../src/gen/lnd-schema.ts";
import type { ApiSurface } from "./api-history.ts";

const servedPackages = new Set(Object.keys(lndSchema.services).map((name) => name.split(".")[0]));
/** Matches a REST route, both in lnd's .yaml files and in the options of our .proto files. */
const routePattern = /\b(get|post|put|delete|patch): "(\/[^"]*)"/g;

/**
 * Lists the API in a folder of .proto files, for the packages that leaderlab serves. It uses
 * protobufjs directly, which can parse each file on its own, without resolving its imports.
 */
export function readSurface(folder: string): ApiSurface {
  const surface = new Map<string, string>();
  const add = (key: string, options?: { readonly deprecated?: unknown }) =>
    surface.set(key, options?.deprecated ? "deprecated" : "yes");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  for (const file of files.filter((name) => name.endsWith(".proto"))) {
    const { root, package: name = "" } = protobuf.parse(read(file), { keepCase: true });
    if (!servedPackages.has(name)) continue;
    for (const node of descendants(root)) {
      const fullName = node.fullName.slice(1);
      if (node instanceof protobuf.Method) add(`method ${fullName}`, node.options);
      if (node instanceof protobuf.Field) add(`field ${fullName}`, node.options);
      if (!(node instanceof protobuf.Enum)) continue;
      for (const value of Object.keys(node.values)) {
        add(`value ${fullName}.${value}`, node.valuesOptions?.[value]);
      }
    }
    const yaml = file.replace(/proto$/, "yaml");
    const routes = read(files.includes(yaml) ? yaml : file).matchAll(routePattern);
    for (const [, verb = "", path] of routes) add(`route ${verb.toUpperCase()} ${path}`);
  }
  return surface;
}

function* descendants(node: protobuf.ReflectionObject): Generator<protobuf.ReflectionObject> {
  if (node instanceof protobuf.Service) yield* node.methodsArray;
  if (node instanceof protobuf.Type) yield* node.fieldsArray;
  if (!(node instanceof protobuf.Namespace)) return;
  for (const child of node.nestedArray) yield* [child, ...descendants(child)];
}

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import { lndSchema } from "../src/gen/lnd-schema.ts";
import type { ApiSurface } from "./api-history.ts";
import { enumsOf, fullName, messagesOf, servicesOf } from "./load-protos.ts";

const servedPackages = new Set(Object.keys(lndSchema.services).map((name) => name.split(".")[0]));
/** lnd has its REST routes in a .yaml file beside each .proto file; ours are options with the same syntax. */
const routePattern = /\b(get|post|put|delete|patch): "(\/[^"]*)"/g;

/** The API that the .proto files under a folder describe, in the packages that leaderlab serves. */
export function readSurface(folder: string): ApiSurface {
  const surface = new Map<string, string>();
  const add = (key: string, options?: { readonly deprecated?: unknown }) =>
    surface.set(key, options?.deprecated ? "deprecated" : "yes");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  for (const file of files.filter((name) => name.endsWith(".proto"))) {
    const { root, package: name = "" } = protobuf.parse(read(file), { keepCase: true });
    if (!servedPackages.has(name)) continue;
    for (const method of servicesOf(root, name).flatMap((one) => one.methodsArray)) {
      add(`method ${fullName(method)}`, method.options);
    }
    for (const field of messagesOf(root, name).flatMap((one) => one.fieldsArray)) {
      add(`field ${fullName(field)}`, field.options);
    }
    for (const one of enumsOf(root, name)) {
      for (const value of Object.keys(one.values)) {
        add(`value ${fullName(one)}.${value}`, one.valuesOptions?.[value]);
      }
    }
    const yaml = file.replace(/proto$/, "yaml");
    const routes = read(files.includes(yaml) ? yaml : file).matchAll(routePattern);
    for (const [, verb = "", path] of routes) add(`route ${verb.toUpperCase()} ${path}`);
  }
  return surface;
}

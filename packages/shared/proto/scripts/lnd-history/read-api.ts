import { posix } from "node:path";
import protobuf from "protobufjs";
import { protoFiles } from "../../src/loader/proto-files.ts";
import type { ReleaseSource } from "./release-tags.ts";

/** A REST route of a method. */
export interface Route {
  readonly verb: string;
  readonly path: string;
  readonly body: string | undefined;
}

/** One .proto file of a release. */
export interface ApiFile {
  /** The name of our counterpart in protos/, such as `lnd/router.proto`. */
  readonly name: string;
  readonly imports: readonly string[];
  /** The file's package. Each file is parsed on its own, so no type name is resolved. */
  readonly definitions: protobuf.Namespace;
  /** The routes by the full name of their method. */
  readonly routes: ReadonlyMap<string, readonly Route[]>;
}

/** Our files have lnd's names, except for this one. */
const renamed: Readonly<Record<string, string>> = { "lncli.proto": "lnclipb.proto" };

function toOurName(path: string): string {
  const name = posix.basename(path);
  return `lnd/${renamed[name] ?? name}`;
}

/** Reads a release's .proto files, as far as `protoFiles` lists them. */
export function readApi(source: ReleaseSource): ApiFile[] {
  const served: readonly string[] = protoFiles.lnd;
  return source.paths
    .filter((path) => /^lnrpc\/.*\.proto$/.test(path) && served.includes(toOurName(path)))
    .map((path) => {
      const parsed = protobuf.parse(source.read(path), { keepCase: true });
      const yaml = path.replace(/proto$/, "yaml");
      return {
        name: toOurName(path),
        imports: (parsed.imports ?? []).map(toOurName),
        definitions: parsed.root.lookup(parsed.package ?? "") as protobuf.Namespace,
        routes: parseRoutes(source.paths.includes(yaml) ? source.read(yaml) : ""),
      };
    });
}

/** Parses the HTTP rules in a gRPC API configuration. */
function parseRoutes(yaml: string): Map<string, Route[]> {
  const rules = yaml
    .replace(/^\s*#.*/gm, "")
    .split("- selector: ")
    .slice(1);
  return new Map(
    rules.map((rule) => {
      const routes = rule.matchAll(/\b(get|post|put|delete|patch): "(.*)"(?:\s+body: "(.*)")?/g);
      return [
        rule.split(/\s/, 1)[0] ?? "",
        Array.from(routes, ([, verb = "", path = "", body]) => ({ verb, path, body })),
      ];
    }),
  );
}

/** Yields the key of each element of a file, as the API history names it, and whether it is deprecated. */
export function* listElements({ definitions, routes }: ApiFile): Generator<[string, boolean]> {
  const isDeprecated = (options?: { readonly deprecated?: unknown }) =>
    options?.deprecated === true;
  for (const node of descendants(definitions)) {
    const name = node.fullName.slice(1);
    if (node instanceof protobuf.Field) yield [`field ${name}`, isDeprecated(node.options)];
    if (node instanceof protobuf.Method) {
      yield [`method ${name}`, isDeprecated(node.options)];
      for (const { verb, path } of routes.get(name) ?? [])
        yield [`route ${verb.toUpperCase()} ${path}`, false];
    }
    if (node instanceof protobuf.Enum) {
      for (const value of Object.keys(node.values))
        yield [`value ${name}.${value}`, isDeprecated(node.valuesOptions?.[value])];
    }
  }
}

function* descendants(node: protobuf.ReflectionObject): Generator<protobuf.ReflectionObject> {
  if (node instanceof protobuf.Service) yield* node.methodsArray;
  if (node instanceof protobuf.Type) yield* node.fieldsArray;
  if (!(node instanceof protobuf.Namespace)) return;
  for (const child of node.nestedArray) yield* [child, ...descendants(child)];
}

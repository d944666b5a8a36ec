import protobuf from "protobufjs";
import type { ApiFile, Route } from "./read-api.ts";

/**
 * Renders one .proto file with everything that any of its releases has, given newest first. Where
 * releases differ, the newest one decides. Only names, numbers, types and routes are kept.
 */
export function renderProto(releases: readonly ApiFile[]): string {
  const routes = (method: protobuf.Method) => {
    const all = releases.map((file) => file.routes.get(method.fullName.slice(1)) ?? []);
    return merge(all, ({ verb, path }) => `${verb} ${path}`).map(([route]) => route);
  };
  const blocks = renderNested(
    releases.map(({ definitions }) => definitions),
    routes,
  );
  const hasRoutes = blocks.flat().some((line) => line.includes("google.api.http"));
  const imports = new Set([
    ...(hasRoutes ? ["google/api/annotations.proto"] : []),
    ...releases.flatMap((file) => file.imports),
  ]);
  const sections = [
    [
      "// Written by `npm run lnd-history`; do not edit. It has the API of every simulated release of lnd.",
    ],
    ['syntax = "proto3";'],
    [`package ${releases[0]?.definitions.name};`],
    Array.from(imports, (name) => `import "${name}";`),
    ...blocks,
  ];
  return sections.flatMap((lines) => (lines.length > 0 ? `${lines.join("\n")}\n` : [])).join("\n");
}

type FindRoutes = (method: protobuf.Method) => readonly Route[];
type Versions<T> = [newest: T, ...older: T[]];

/**
 * Merges lists, given newest first, and returns the versions of each item. An item that was removed
 * stays behind the one that it used to follow, because JSON has the fields in this order.
 */
function merge<T>(lists: readonly (readonly T[])[], getKey: (item: T) => string): Versions<T>[] {
  const merged: Versions<T>[] = [];
  for (const list of lists) {
    let position = -1;
    for (const item of list) {
      const found = merged.findIndex(([newest]) => getKey(newest) === getKey(item));
      if (found === -1) merged.splice(position + 1, 0, [item]);
      else merged[found]?.push(item);
      position = found === -1 ? position + 1 : found;
    }
  }
  return merged;
}

const getName = ({ name }: { readonly name: string }) => name;

function renderBlock(header: string, lines: readonly string[]): string[] {
  return [`${header} {`, ...lines.map((line) => `  ${line}`), "}"];
}

function renderNested(parents: readonly protobuf.NamespaceBase[], routes: FindRoutes): string[][] {
  return merge(
    parents.map(({ nestedArray }) => nestedArray),
    getName,
  ).map((versions) => {
    const [newest] = versions;
    if (newest instanceof protobuf.Enum) return renderEnum(versions as Versions<protobuf.Enum>);
    if (newest instanceof protobuf.Type) {
      const types = versions as Versions<protobuf.Type>;
      const lines = [...renderNested(types, routes).flat(), ...renderFields(types)];
      return renderBlock(`message ${newest.name}`, lines);
    }
    const methods = versions.map((service) => (service as protobuf.Service).methodsArray);
    const lines = merge(methods, getName).flatMap(([method]) =>
      renderMethod(method, routes(method)),
    );
    return renderBlock(`service ${newest.name}`, lines);
  });
}

function renderEnum(versions: Versions<protobuf.Enum>): string[] {
  const lists = versions.map(({ values }) => Object.entries(values));
  const values = merge(lists, ([name]) => name).map(([value]) => value);
  const hasAlias = new Set(values.map(([, number]) => number)).size < values.length;
  return renderBlock(`enum ${versions[0].name}`, [
    ...(hasAlias ? ["option allow_alias = true;"] : []),
    ...values.map(([name, number]) => `${name} = ${number};`),
  ]);
}

function renderFields(types: Versions<protobuf.Type>): string[] {
  // A field that was renamed keeps its number.
  const lists = types.map(({ fieldsArray }) => fieldsArray);
  const fields = merge(lists, ({ id }) => String(id)).map(([field]) => field);
  const isOptional = (field: protobuf.Field) => field.options?.["proto3_optional"] === true;
  const groups = Map.groupBy(
    fields,
    (field) => (!isOptional(field) && field.partOf?.name) || field,
  );
  return [...groups].flatMap(([oneof, members]) => {
    const lines = members.map((field) => {
      const label = isOptional(field) ? "optional " : field.repeated ? "repeated " : "";
      const type =
        field instanceof protobuf.MapField ? `map<${field.keyType}, ${field.type}>` : field.type;
      return `${label}${type} ${field.name} = ${field.id};`;
    });
    return typeof oneof === "string" ? renderBlock(`oneof ${oneof}`, lines) : lines;
  });
}

function renderMethod(method: protobuf.Method, [first, ...others]: readonly Route[]): string[] {
  const request = `${method.requestStream ? "stream " : ""}${method.requestType}`;
  const response = `${method.responseStream ? "stream " : ""}${method.responseType}`;
  const header = `rpc ${method.name}(${request}) returns (${response})`;
  if (first === undefined) return [`${header};`];
  const format = ({ verb, path, body }: Route) =>
    `${verb}: "${path}"${body ? ` body: "${body}"` : ""}`;
  const rules = [
    format(first),
    ...others.map((route) => `additional_bindings { ${format(route)} }`),
  ];
  return renderBlock(header, [`option (google.api.http) = { ${rules.join(" ")} };`]);
}

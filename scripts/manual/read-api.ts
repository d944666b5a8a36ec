import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ApiExport, ApiItem, ApiModule } from "./api-model.ts";
import { root, toolsFolder } from "./tools.ts";
import type {
  Comment,
  CommentPart,
  ConverterContext,
  Reflection,
  SignatureNode,
} from "./typedoc-types.ts";

const typedoc = await import(
  pathToFileURL(join(toolsFolder, "node_modules/typedoc/dist/index.js")).href
);
const { ReflectionKind, TypeScript: ts } = typedoc;

const kinds: Readonly<Record<number, ApiExport["kind"]>> = {
  [ReflectionKind.Function]: "function",
  [ReflectionKind.Class]: "class",
  [ReflectionKind.Variable]: "constant",
};

/** What the compiler makes of a computed type, such as `keyof typeof table`. */
type Expansion = { readonly text: string } | { readonly members: readonly ApiItem[] };

/**
 * Reads the entry points in package.json's `exports` with TypeDoc, from the built declarations.
 * `folder` is for temporary files.
 */
export async function readApi(folder: string): Promise<readonly ApiModule[]> {
  const entryPoints = copyDeclarations(folder);
  const tsconfig = join(folder, "tsconfig.json");
  const compilerOptions = { strict: true, module: "nodenext", target: "es2025", types: ["node"] };
  const lib = ["es2025", "esnext.disposable"];
  const config = { compilerOptions: { ...compilerOptions, lib }, files: entryPoints };
  writeFileSync(tsconfig, JSON.stringify(config));
  const options = {
    entryPoints,
    tsconfig,
    name: "leaderlab",
    readme: "none",
    logLevel: "Error",
    skipErrorChecking: true,
    disableSources: true,
    excludeExternals: true,
    excludeProtected: true,
    sort: ["source-order"],
    sortEntryPoints: false,
  };
  const app = await typedoc.Application.bootstrap(options, [new typedoc.TSConfigReader()]);
  const expansions = new Map<Reflection, Expansion | undefined>();
  app.converter.on("createDeclaration", (context: ConverterContext, reflection: Reflection) => {
    if (reflection.kind === ReflectionKind.TypeAlias)
      expansions.set(reflection, expandAlias(context, reflection));
  });
  app.converter.on("createSignature", (_: unknown, signature: Reflection, node?: SignatureNode) => {
    // TypeDoc spells out an inferred type even where the declaration names it.
    const written = node?.type?.getText() ?? "";
    if (/^\w+( \| undefined)?$/.test(written) && `${signature.type}`.includes("{"))
      signature.type = new typedoc.UnknownType(written);
  });
  const project: Reflection | undefined = await app.convert();
  if (project?.children?.length !== entryPoints.length || app.logger.hasErrors())
    throw new Error("TypeDoc could not read the declarations; see its messages above.");
  return project.children.map(({ name, comment, children = [] }) => ({
    name,
    comment: formatComment(comment),
    exports: children
      .filter((child) => child.getTargetReflectionDeep === undefined)
      .map((child) => toExport(child, expansions.get(child))),
    shared: children.flatMap((child) => {
      const module = child.getTargetReflectionDeep?.().parent?.name;
      return module === undefined ? [] : [{ name: child.name, module }];
    }),
  }));
}

/** Copies the declarations, and names each entry point as programs import it. Returns their paths. */
function copyDeclarations(folder: string): readonly string[] {
  cpSync(join(root, "dist", "types"), join(folder, "dist", "types"), { recursive: true });
  const exports: Readonly<Record<string, { readonly require?: { readonly types: string } }>> =
    JSON.parse(readFileSync(join(root, "package.json"), "utf8")).exports;
  return Object.entries(exports).flatMap(([subpath, { require }]) => {
    if (require === undefined) return [];
    const path = join(folder, require.types);
    const text = readFileSync(path, "utf8").replace(
      "@module",
      `@module leaderlab${subpath.slice(1)}`,
    );
    writeFileSync(path, text);
    return [path];
  });
}

function expandAlias(context: ConverterContext, alias: Reflection): Expansion | undefined {
  const { checker } = context;
  const symbol = context.getSymbolFromReflection(alias);
  if (symbol === undefined) return undefined;
  const { NoTruncation, InTypeAlias, UseAliasDefinedOutsideCurrentScope } = ts.TypeFormatFlags;
  const flags = NoTruncation | UseAliasDefinedOutsideCurrentScope;
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const isObject = type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection);
  const names = type.getProperties().map(({ name }) => name);
  // Functions have no members, and those of arrays are not worth listing.
  if (!isObject || names.length === 0 || names.includes("length"))
    return { text: checker.typeToString(type, undefined, flags | InTypeAlias) };
  const members = type.getProperties().map((member) => {
    const mark = member.flags & ts.SymbolFlags.Optional ? "?" : "";
    const text = checker.typeToString(checker.getTypeOfSymbol(member), undefined, flags);
    const comment = member.getDocumentationComment(checker).map((part) => part.text);
    const signatures = [`${member.name}${mark}: ${text}`];
    return { name: member.name, signatures, comment: comment.join("") };
  });
  return { members };
}

function toExport(reflection: Reflection, expansion: Expansion | undefined): ApiExport {
  const kind = kinds[reflection.kind] ?? "type";
  const item = toItem(reflection);
  if (kind === "function") return { ...item, kind, members: [] };
  const name = reflection.name + formatTypeParameters(reflection);
  if (expansion !== undefined) {
    return "text" in expansion
      ? { ...item, kind, signatures: [`type ${name} = ${expansion.text}`], members: [] }
      : { ...item, kind, signatures: [], members: expansion.members };
  }
  const members = (reflection.children ?? reflection.type?.declaration?.children ?? [])
    .filter((member) => !isDeprecated(member))
    .map(toItem);
  if (kind === "constant")
    return { ...item, kind, signatures: members.length > 0 ? [] : item.signatures, members };
  const bases = reflection.extendedTypes?.join(", ");
  // Inherited members are listed, so only a class needs to name its base.
  const isNamed = kind === "class" || members.length === 0 || name !== reflection.name;
  const heading = `${kind === "class" ? kind : "interface"} ${name}${bases ? ` extends ${bases}` : ""}`;
  return { ...item, kind, signatures: isNamed ? [heading] : [], members };
}

function toItem(reflection: Reflection): ApiItem {
  const { name, flags, getSignature } = reflection;
  const overloads = (reflection.signatures ?? []).filter((overload) => !isDeprecated(overload));
  const comments = [reflection, getSignature, ...overloads].map((part) =>
    formatComment(part?.comment),
  );
  const isConstructor = reflection.kind === ReflectionKind.Constructor;
  const label = `${flags.isStatic ? "static " : ""}${name}${flags.isOptional ? "?" : ""}`;
  const signatures = overloads.map((overload) => {
    const parameters = (overload.parameters ?? []).map(formatParameter).join(", ");
    const result = isConstructor ? "" : `: ${overload.type}`;
    return `${label}${formatTypeParameters(overload)}(${parameters})${result}`;
  });
  return {
    name,
    signatures:
      signatures.length > 0 ? signatures : [`${label}: ${(getSignature ?? reflection).type}`],
    comment: [...new Set(comments)].filter(Boolean).join("\n\n"),
  };
}

function isDeprecated({ comment, signatures }: Reflection): boolean {
  const hasTag = comment?.blockTags.some(({ tag }) => tag === "@deprecated");
  return hasTag || (signatures?.every(isDeprecated) ?? false);
}

function formatParameter({ name, flags, type }: Reflection): string {
  // An implementation calls its options `given` until it has checked them.
  const label = name === "__namedParameters" || name === "given" ? "options" : name;
  return `${flags.isRest ? "..." : ""}${label}${flags.isOptional ? "?" : ""}: ${type}`;
}

function formatTypeParameters({ typeParameters = [] }: Reflection): string {
  const names = typeParameters.map(({ name, type }) => (type ? `${name} extends ${type}` : name));
  return names.length === 0 ? "" : `<${names.join(", ")}>`;
}

const tagLabels: Readonly<Record<string, string>> = {
  "@default": "Default: ",
  "@defaultValue": "Default: ",
  "@returns": "Returns ",
  "@see": "See ",
  "@throws": "**Throws** ",
};

function formatComment(comment: Comment | undefined): string {
  if (comment === undefined) return "";
  const tags = comment.blockTags.map(({ tag, content }) => {
    const text = joinParts(content);
    // TypeDoc wraps a default in a code block.
    const inline = tag.startsWith("@default") ? text.replace(/^```ts\n(.*)\n```$/, "`$1`") : text;
    return (tagLabels[tag] ?? "") + inline;
  });
  return [joinParts(comment.summary), ...tags].filter(Boolean).join("\n\n");
}

function joinParts(parts: readonly CommentPart[]): string {
  const texts = parts.map(({ kind, text }) => {
    if (kind === "inline-tag") return `\`${text}\``;
    return kind === "text" ? text.replaceAll("<", "&lt;") : text;
  });
  return texts.join("").trim();
}

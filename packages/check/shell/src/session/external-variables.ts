import { wordText } from "../machine/adapt-script.ts";
import type { ScriptNode, SimpleCommandNode, WordNode } from "../machine/just-bash.ts";

const likelyLimit = "30";
/** Plausible values for variables that a script expects from its environment, by name. */
const likelyValues: readonly (readonly [name: RegExp, value: string])[] = [
  [/^(?:LNCLI|LND?_CLI)(?:_(?:BIN|CMD|PATH))?$/, "lncli"],
  [/CERT(?:_?(?:PATH|FILE))?$/, "/root/.lnd/tls.cert"],
  [/MACAROON(?:_?(?:PATH|FILE))?$/, "/root/.lnd/data/chain/bitcoin/mainnet/admin.macaroon"],
  [/^LND_REST_URL$/, "https://localhost:8080"],
  [/^LND_GRPC_HOST$/, "localhost:10009"],
  [/REST.*PORT/, "8080"],
  [/PORT/, "10009"],
  [/HOST|ADDR|SERVER|(^|_)IP$/, "localhost"],
  [/DIR|PATH|HOME/, "/root/.lnd"],
  [/NETWORK|CHAIN/, "mainnet"],
  [/TIMEOUT|RETR|TRIES|ATTEMPT|MAX|INTERVAL|DELAY|SLEEP|WAIT|LIMIT/, likelyLimit],
];

/** Builtins whose arguments name variables that they set. */
const assigningBuiltins =
  /^(read|local|declare|typeset|readonly|export|getopts|mapfile|readarray|printf|unset)$/;

/** Programs whose result may depend on the exact value of an argument. */
const comparingPrograms = /^(?:\[|test|grep|egrep|fgrep|jq|awk|sed|case)$/;

export interface ExternalVariables {
  readonly values: ReadonlyMap<string, string>;
  readonly isCompared: boolean;
}

/**
 * Finds the variables that a script reads but never sets, and guesses their values. Variables with
 * a default in the script are skipped.
 */
export function findExternalVariables(
  script: ScriptNode,
  knownVariables: ReadonlyMap<string, string>,
): ExternalVariables {
  const readNames = new Set<string>();
  const definedNames = new Set(knownVariables.keys());
  visit(script, (node) => {
    const { type, name, parameter, variable, operation } = node as {
      readonly [field: string]: unknown;
    };
    if (type === "Assignment") definedNames.add(String(name));
    if (type === "For") definedNames.add(String(variable));
    if (type === "SimpleCommand") {
      for (const assignedName of listAssignedNames(node as SimpleCommandNode))
        definedNames.add(assignedName);
    }
    // In arithmetic, an unset counter starts at 0, but a limit such as MAX_TRIES comes from
    // outside.
    if (
      type === "ArithVariable" &&
      /^[A-Z_]+$/.test(String(name)) &&
      likelyValue(String(name)) === likelyLimit
    )
      readNames.add(String(name));
    if (type !== "ParameterExpansion") return;
    // `$X` and `${X:?}` need a value. Any other expansion, such as `${X:-1}`, is taken to have a
    // default.
    const { type: kind = "ErrorIfUnset" } = (operation ?? {}) as { readonly type?: string };
    (kind === "ErrorIfUnset" ? readNames : definedNames).add(String(parameter));
  });
  const externalNames = [...readNames].filter(
    (name) => /^[A-Za-z]\w*$/.test(name) && !definedNames.has(name),
  );
  const values = new Map(externalNames.map((name) => [name, likelyValue(name)]));
  return { values, isCompared: externalNames.length > 0 && comparesAny(script, values) };
}

function comparesAny(script: ScriptNode, values: ReadonlyMap<string, string>): boolean {
  let isCompared = false;
  visit(script, (node) => {
    const { type, name = null } = node as {
      readonly type: string;
      readonly name?: WordNode | null;
    };
    const isTest = type === "ConditionalCommand" || type === "Case";
    if (!isTest && !(type === "SimpleCommand" && comparingPrograms.test(commandName(name)))) return;
    visit(node, (part) => {
      const { parameter } = part as { readonly parameter?: string };
      // A variable without a plausible value has its own name as its value.
      if (parameter !== undefined && values.get(parameter) === parameter) isCompared = true;
    });
  });
  return isCompared;
}

/** Returns a command's name. The parser reads `[` as the start of a glob. */
function commandName(name: WordNode | null): string {
  const [part] = name?.parts ?? [];
  return part?.type === "Glob" ? part.pattern : (wordText(name) ?? "");
}

function likelyValue(name: string): string {
  const upper = name.toUpperCase();
  return likelyValues.find(([pattern]) => pattern.test(upper))?.[1] ?? name;
}

function listAssignedNames({ name, args }: SimpleCommandNode): readonly string[] {
  if (!assigningBuiltins.test(wordText(name) ?? "")) return [];
  return args.flatMap((arg) => {
    const [part] = arg.parts;
    const [, assignedName] =
      /^([A-Za-z_]\w*)/.exec(part?.type === "Literal" ? part.value : "") ?? [];
    return assignedName === undefined ? [] : [assignedName];
  });
}

/** Calls a function for each node of a syntax tree. */
export function visit(value: unknown, callback: (node: object) => void): void {
  if (typeof value !== "object" || value === null) return;
  if ("type" in value) callback(value);
  for (const part of Object.values(value)) visit(part, callback);
}

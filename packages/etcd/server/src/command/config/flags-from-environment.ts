import { GoValueError, goQuote } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log } from "../../common/log.ts";
import { type FlagKind, flagTable, legacyFlags } from "./flag-table.ts";
import { type FlagValue, parseFlagValue } from "./flag-value.ts";

/** Environment variables. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** The kind of every flag that etcd accepts. */
export const flagKinds: ReadonlyMap<string, FlagKind> = new Map<string, FlagKind>([
  ...flagTable.map(([name, kind]) => [name, kind] as const),
  ...legacyFlags.map((name) => [name, "former"] as const),
]);

/** Returns a flag's environment variable, such as ETCD_MAX_TXN_OPS for `max-txn-ops`. */
const toVariableName = (flag: string): string => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;

/**
 * Reads the ETCD_* environment variables, and logs which were used and which are unknown. Throws
 * FlagError if a value is invalid, or if its flag is also on the command line. Mirrors: etcd
 * pkg/flags SetFlagsFromEnv, verifyEnv.
 */
export function flagsFromEnvironment(
  variables: Variables,
  commandLineFlags: ReadonlySet<string>,
  log: Log,
): ReadonlyMap<string, FlagValue> {
  const { ETCD_VERSION: version = "", ...environment } = variables;
  if (version !== "") {
    log("warn", configTexts.specialVariable, { key: "ETCD_VERSION", value: version });
  }
  const values = new Map<string, FlagValue>();
  const usedVariables = new Set<string>();
  let lastError: FlagError | undefined;
  for (const [name, kind] of [...flagKinds].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const variable = toVariableName(name);
    const text = environment[variable] ?? "";
    if (commandLineFlags.has(name) || text === "") continue;
    usedVariables.add(variable);
    try {
      values.set(name, parseFlagValue(kind, text));
      log("info", configTexts.usedVariable, { "variable-name": variable, "variable-value": text });
    } catch (error) {
      if (!(error instanceof GoValueError)) throw error;
      const { message } = error;
      // Like etcd, report only the last invalid variable.
      lastError = new FlagError(configTexts.invalidVariable(goQuote(text), variable, message));
    }
  }
  const shadowedVariables = new Set([...commandLineFlags].map(toVariableName));
  for (const [variable, text = ""] of Object.entries(environment)) {
    if (usedVariables.has(variable)) continue;
    if (shadowedVariables.has(variable)) {
      log("fatal", configTexts.shadowedVariable, { "environment-variable": variable });
      throw new FlagError(configTexts.shadowedVariable, "logged");
    }
    if (!variable.startsWith("ETCD_")) continue;
    // Unlike etcd, keep secrets such as Bitnami's ETCD_ROOT_PASSWORD out of the log.
    const loggedValue = /PASSWORD|SECRET/.test(variable) ? "[redacted]" : text;
    log("warn", configTexts.unknownVariable, {
      "environment-variable": `${variable}=${loggedValue}`,
    });
  }
  if (lastError !== undefined) throw lastError;
  return values;
}

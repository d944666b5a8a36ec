/**
 * Finds request fields that the simulated lnd silently ignores. It reads source text: a field counts as read when its
 * name appears in the method's handler, or in a function that the handler reaches by name. So it can miss a field whose
 * name is used there for something else.
 */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { schema } from "@leaderlab/proto";
import { apiStatus } from "@leaderlab/proto/lnd-history";
import { getFieldRules } from "../packages/lnd/lightning/src/fields/refuse-fields.ts";
import { inactiveServices } from "../packages/lnd/lightning/src/services/inactive-services.ts";
import { listEndpoints } from "../packages/lnd/lightning/src/services/list-endpoints.ts";
import { hasMethod } from "../packages/lnd/lightning/src/versions/as-version.ts";

const sources = ["node", "lightning"].flatMap((name) => {
  const folder = new URL(`../packages/lnd/${name}/src/`, import.meta.url);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return paths.map((path) => ({ folder, path }));
});
const withoutHandlers =
  /^(fields|errors|config|testing|versions|services.legacy)|\.test\.ts$|describe-/;
/**
 * Matches the first line of a function, class, method or handler. A lookahead captures its indented
 * body.
 */
const declaration =
  /^( *)(?:export )?(?:async )?(?:(?:function\*?|class) (\w+)|const (\w+)(?=.*(?:=>|= (?:async )?\($))|([A-Z]\w+):|\*?#?(\w+)(?=\((?:.*\{)?$))(?=(.*(?:\n(?:\1[ )}].*)?$)*))/gm;

/** The words in each declaration, by its name. */
const wordsIn = new Map<string, string[]>();
for (const { folder, path } of sources) {
  if (!path.endsWith(".ts") || withoutHandlers.test(path)) continue;
  const text = readFileSync(new URL(path, folder), "utf8").replaceAll(
    /\/\*.*?\*\/|\/\/ [^\n]*/gs,
    "",
  );
  if (!/^services|permission\.ts$/.test(path) && !text.includes("@leaderlab/proto")) continue;
  for (const match of text.matchAll(declaration)) {
    const name = match.slice(2, -1).join("");
    wordsIn.set(name, [...(wordsIn.get(name) ?? []), ...(match.at(-1)?.match(/\w+/g) ?? [])]);
  }
}

/** Methods that pass their request on, mapped to the function that reads it later. */
const readElsewhere: Readonly<Record<string, string>> = {
  ChannelAcceptor: "acceptChannel",
  CheckMacaroonPermissions: "formatPermission",
};

function wordsReachedFrom(name: string): ReadonlySet<string> {
  const words = new Set([name, readElsewhere[name] ?? name]);
  for (const word of words) for (const inner of wordsIn.get(word) ?? []) words.add(inner);
  return words;
}

function ignoredFields(
  type: string,
  words: ReadonlySet<string>,
  listed: readonly string[],
  prefix = "",
): string[] {
  return (schema.messages[type] ?? []).flatMap((field) => {
    const path = prefix + field.name;
    if (
      listed.includes(path) ||
      apiStatus(`field ${type}.${field.name}`, latestRelease) === "absent"
    )
      return [];
    const isKnown = words.has(field.name) || listed.some((one) => one.startsWith(`${path}.`));
    return isKnown ? ignoredFields(field.type, words, listed, `${path}.`) : [path];
  });
}

test("each field of a served request is read by its handler, or listed in packages/lnd/lightning/src/fields", () => {
  const ignored = listEndpoints().flatMap(({ service, method, handler }) => {
    if (handler === undefined || !hasMethod(latestRelease, method.path)) return [];
    if (inactiveServices.some((one) => one.service === service)) return [];
    const listed = getFieldRules(method).flatMap(({ refused = [], noEffect = {} }) => [
      ...refused,
      ...Object.keys(noEffect),
    ]);
    const fields = ignoredFields(method.requestType, wordsReachedFrom(method.name), listed);
    return fields.length === 0 ? [] : [`${method.path}: ${fields.join(" ")}`];
  });
  assert.equal(ignored.length, 0, `neither read nor listed:\n${ignored.join("\n")}`);
});

test("a field is reported when it is missing from the tables", () => {
  const ignored = ignoredFields("lnrpc.InitWalletRequest", wordsReachedFrom("InitWallet"), []);
  assert.ok(
    ignored.includes("extended_master_key_birthday_timestamp") &&
      !ignored.includes("aezeed_passphrase"),
  );
});

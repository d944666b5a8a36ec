import assert from "node:assert/strict";
import { test } from "node:test";
import { checkOptions, type OptionTable } from "./check-options.ts";
import * as is from "./rules.ts";

interface Options {
  readonly port?: number;
  readonly sessionTtlSeconds?: number;
  readonly history?: { readonly maxMessages?: number } | false;
  readonly listen?: readonly { readonly host?: string }[];
  readonly clock?: object;
}

const table: OptionTable<Options> = {
  port: true,
  sessionTtlSeconds: true,
  history: { maxMessages: true },
  listen: { host: true },
  clock: true,
};

const check = (options: unknown) => checkOptions("start", options, table);

test("a mistyped option is refused with the one that was meant, also in an object or a list", () => {
  const refused = [
    [{ prot: 1 }, "prot; did you mean port?"],
    [{ folder: "a" }, "folder; remove it"],
    [{ list_of_hosts: [] }, "list_of_hosts; did you mean listen?"],
    [{ PORT: 1 }, "PORT; did you mean port?"],
    [{ ttl: 3 }, "ttl; did you mean sessionTtlSeconds?"],
    [{ history: { maxMesages: 3 } }, "history.maxMesages; did you mean history.maxMessages?"],
    [{ listen: [{ host: "::1" }, { hots: "::1" }] }, "listen.hots; did you mean listen.host?"],
  ] as const;
  for (const [options, message] of refused) {
    const error = { name: "TypeError", message: `start: there is no option ${message}` };
    assert.throws(() => check(options), error);
  }
});

test("options that are right or undefined pass", () => {
  check(undefined);
  check({ port: 1, prot: undefined, history: false, clock: { prot: 1 }, listen: [] });
});

test("an option that is given itself was not meant by another one", () => {
  assert.throws(() => check({ port: 1, ports: [1, 2] }), /no option ports; remove it$/);
});

test("options come back in their normal form, and the caller's object is not changed", () => {
  const rules = {
    port: is.port,
    timeoutMs: is.milliseconds,
    ttlSeconds: is.seconds,
    flags: is.list(is.string),
    history: is.history,
    name: is.string,
    limit: is.limit,
  };
  const given = Object.freeze({
    port: "2379",
    timeoutMs: "1m30s",
    ttlSeconds: "2m",
    flags: new Set(["--a"]),
    history: true,
    name: null,
    limit: Number.POSITIVE_INFINITY,
  });
  assert.deepEqual(checkOptions("start", given, rules), {
    port: 2379,
    timeoutMs: 90_000,
    ttlSeconds: 120,
    flags: ["--a"],
    history: {},
    limit: Number.POSITIVE_INFINITY,
  });
});

test("an error says what to pass, and does not repeat text that may be a secret", () => {
  const rules = { clock: is.required(is.clock), listen: is.list({ port: is.port }), db: {} };
  const clock = { now() {}, setTimer() {} };
  const refused = [
    [{}, TypeError, "clock is missing. Pass a clock, such as createRealClock()."],
    [
      { clock, listen: [{ port: -1 }] },
      RangeError,
      "listen.port must be a whole number from 0 to 65535, not -1.",
    ],
    [{ clock, listen: [7] }, TypeError, "listen[0] must be an object with port, not 7."],
    [
      { clock, db: "postgres://me:secret@db" },
      TypeError,
      'db must be an object, not "postgres://me:***@db".',
    ],
    [null, TypeError, "options must be an object, not null."],
  ] as const;
  for (const [options, { name }, message] of refused) {
    const run = () => checkOptions<object>("start", options, rules);
    assert.throws(run, { name, message: `start: ${message}` });
  }
});

test("options that come from a class or a prototype survive being copied", () => {
  class Settings {
    readonly #name = "a";
    readonly port = "80";
    get host() {
      return this.#name;
    }
    getName() {
      return this.#name;
    }
  }
  const rules = { port: is.port, host: is.string, getName: is.callback };
  const options = { ...checkOptions<Settings>("start", new Settings(), rules) } as Settings;
  assert.deepEqual([options.port, options.host, options.getName()], [80, "a", "a"]);
  const inherited = Object.create({ host: "b" });
  assert.deepEqual({ ...checkOptions<object>("start", inherited, rules) }, { host: "b" });
});

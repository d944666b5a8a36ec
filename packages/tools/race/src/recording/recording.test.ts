import assert from "node:assert/strict";
import { test } from "node:test";
import type { PlayedFault } from "../model/race-fault.ts";
import { findAdvice } from "../verdict/advice.ts";
import { type Aftermath, describeOutcome } from "./describe-outcome.ts";
import { KeyLog } from "./key-log.ts";
import { createProgramMasker } from "./program-masker.ts";

const cut: PlayedFault = {
  kind: "cut",
  target: "a",
  fromMs: 2000,
  toMs: 8000,
  effect: "confirmed",
};
const overlap = { kind: "two", copies: ["a", "b"], fromMs: 4800, toMs: 5750 } as const;

test("a fault's outcome is its finding, or else what happened to the work", () => {
  const outcome = (aftermath: Partial<Aftermath>, fault = cut) =>
    Object.values(
      describeOutcome(fault, {
        violations: [],
        accepted: [],
        work: [],
        untilMs: 9000,
        ...aftermath,
      }),
    ).join(": ");
  const first = { copy: "a", fromMs: 0, toMs: 5000 };
  assert.deepEqual(
    [
      outcome({ violations: [overlap] }),
      outcome({ accepted: [{ ...overlap, kind: "afterLockLoss" }] }),
      outcome({ work: [first, { copy: "b", fromMs: 4800, toMs: 9000 }] }),
      outcome({ work: [first] }),
      outcome({ work: [{ ...first, toMs: 9000 }] }),
      outcome({}, { ...cut, effect: "noTakeover" }),
    ],
    [
      "Split brain for 0.95 s: failed",
      "Overlap after a lost lock for 0.95 s, accepted: passed",
      "Failover in 2.8 s: passed",
      "Work stopped after 3.0 s: passed",
      "No effect: passed",
      "No failover: untested",
    ],
  );
});

test("advice names a fault's usual bug only if it hit the copy that should have stopped", () => {
  assert.match(findAdvice(overlap, cut)?.likelyCause ?? "", /^a keeps working .* after etcd/);
  for (const other of [{ ...cut, target: "b" }, { ...cut, kind: "kill" } as const])
    assert.match(findAdvice(overlap, other)?.likelyCause ?? "", /^A copy believes/);
});

test("a key is logged with its owner, its renewals and its end", () => {
  const log = new KeyLog();
  const lease = (remainingMs: number) => [
    { id: 7n, ttlMs: 3000, remainingMs, keys: ["k"], findOwner: () => "a" },
  ];
  log.sample(lease(2900), 1000);
  log.sample(lease(2790), 1100);
  log.sample(lease(2950), 1200);
  log.sample([], 1300);
  assert.deepEqual(log.keys, [
    { key: "k", copy: "a", ttlMs: 3000, fromMs: 1000, toMs: 1300, renewalsMs: [900, 1150] },
  ]);
});

const masker = createProgramMasker({ command: [] }, {});

test("passwords in a command are masked", () => {
  const words = [
    "redis://:pw@h/0",
    "postgres://app:p@ss@h",
    "--password",
    "pw",
    "--env=DB_TOKEN=x",
    "host=h password=x",
    "--key=k",
  ];
  assert.equal(
    masker.maskCommand(words).join(" "),
    "redis://:***@h/0 postgres://app:***@h --password *** --env=DB_TOKEN=*** host=h password=*** --key=k",
  );
});

test("a secret is masked in the usual notations, and a fencing token is not", () => {
  for (const word of [
    "--env=AWS_SECRET_ACCESS_KEY=hunter2",
    "--env=PASSWORD=a b&hunter2",
    "--env=REDISCLI_AUTH=hunter2",
    "MYSQL_PWD=hunter2",
    "app:hunter2@tcp({backend})/app",
    "host=h password='a hunter2'",
    '{"user":"app","password":"a hunter2"}',
    "config: { secret_key: hunter2 }",
    "Authorization: Bearer hunter2",
    "Authorization: Basic hunter2",
  ])
    assert.doesNotMatch(masker.maskCommand([word]).join(), /hunter2/);
  for (const line of ["working=true token=17", '{"token": 17}', "PWD=/app http://h:80/a@b"])
    assert.equal(masker.mask(line), line);
});

test("a secret that the program was given is masked wherever it prints it", () => {
  const informed = createProgramMasker(
    {
      command: ["w", "--password", "from flag", "redis://:from-url@h"],
      env: { DB_SECRET: "from-env", USE_AUTH: "true" },
      templates: [
        { path: "k", text: 'users: [{ user: { token: from-yaml}}]\npassword = "from-toml"' },
      ],
    },
    { PGPASSWORD: "inherited", PWD: "/home/app" },
  );
  assert.equal(
    informed.mask("from flag from-url from-env from-yaml from-toml inherited true /home/app"),
    "*** *** *** *** *** *** true /home/app",
  );
});

test("a key log says what its limits made it leave out", () => {
  const log = new KeyLog();
  const keys = Array.from({ length: 2001 }, (_, index) => `key-${index}`);
  log.sample([{ id: 1n, keys, ttlMs: 1000, remainingMs: 1000, findOwner: () => "a" }], 0);
  assert.deepEqual([...log.omitted], ["the keys after the first 2000"]);
});

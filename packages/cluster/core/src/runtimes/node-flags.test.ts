import assert from "node:assert/strict";
import { test } from "node:test";
import { type NodeFlagsOptions, nodeFlags, withoutPassword } from "./node-flags.ts";

test("a DSN loses its whole password and nothing else, in every form that lnd accepts", () => {
  const cases = [
    ["postgres://u@h/db", "postgres://u@h/db"],
    ["postgres://u:secret@h:5432/db", "postgres://u@h:5432/db"],
    ["postgres://u:sec@ret@h/db?user=a@b", "postgres://u@h/db?user=a@b"],
    ["postgres://h/db?password=secret&sslmode=disable", "postgres://h/db?sslmode=disable"],
    ["postgres://h/db?sslmode=disable&password=secret", "postgres://h/db?sslmode=disable"],
    ["host=h password=sec&ret user=u", "host=h user=u"],
    ["host=h password = secret user=u", "host=h user=u"],
    ["host=h password='a \\' b' user=u", "host=h user=u"],
    ["password=old host=h password=new", "host=h"],
    ["password=a\\ b host=h", "host=h"],
    ["host=h password='a b", "host=h"],
  ] as const;
  for (const [dsn, shown] of cases) assert.equal(withoutPassword(dsn), shown);
});

const postgres = { backend: "postgres", dsn: "d", hasElection: false } as const;

test("a node gets etcd's flags if it needs etcd, and those of TLS and a login as its etcd requires", () => {
  const etcd = { address: "e:1", isTls: false, insecureSkipVerify: true };
  const flagsOf = (options: Partial<NodeFlagsOptions>) =>
    nodeFlags({
      name: "n",
      lndDir: "d",
      passwordFile: "p",
      rpcAddress: "r",
      restAddress: "r",
      etcd,
      database: { backend: "etcd" },
      namespace: "",
      electionPrefix: "p",
      sessionTtlSeconds: 1,
      ...options,
    })
      .flatMap((flag) => /^--(?:db\.etcd|db\.postgres|cluster(?=\.id))\.(.*)/.exec(flag)?.[1] ?? [])
      .join(" ");
  const secure = { ...etcd, isTls: true };
  const login = { ...secure, insecureSkipVerify: false, user: { name: "u", password: "w" } };
  const cases: readonly (readonly [Partial<NodeFlagsOptions>, string])[] = [
    [{}, "host=e:1 disabletls id=n"],
    [{ etcd: secure, namespace: "x" }, "host=e:1 namespace=x insecure_skip_verify id=n"],
    [{ etcd: login }, "host=e:1 user=u pass=w id=n"],
    [{ database: { backend: "etcd", hasElection: false } }, "host=e:1 disabletls"],
    [{ database: postgres }, "dsn=d"],
    [{ database: { ...postgres, hasElection: true } }, "dsn=d host=e:1 disabletls id=n"],
  ];
  for (const [options, expected] of cases) assert.equal(flagsOf(options), expected);
});

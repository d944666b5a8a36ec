import assert from "node:assert/strict";
import { posix } from "node:path";
import { test } from "node:test";
import * as fc from "fast-check";
import { goCleanPath, goDirOfPath, goJoinPath } from "./go-path.ts";

const path = fc.array(fc.constantFrom("/", ".", "..", "a", "b.c"), { maxLength: 9 });

test("paths are cleaned and joined as Node does it, but for slashes at the end", async () => {
  const withoutEnd = (text: string) => (text === "/" ? text : text.replace(/\/$/, ""));
  await fc.assert(
    fc.property(path, path, (left, right) => {
      const [one, other] = [left.join(""), right.join("")];
      assert.equal(goCleanPath(one), withoutEnd(posix.normalize(one)));
      if (one + other === "") assert.equal(goJoinPath(one, other), "");
      else assert.equal(goJoinPath(one, other), withoutEnd(posix.join(one, other)));
    }),
  );
});

test("the folder of a path is found as in Go", () => {
  const observed = {
    "": ".",
    a: ".",
    "/a": "/",
    "a/b": "a",
    "a/b/": "a/b",
    "/": "/",
    "/a/../b/c": "/b",
  };
  for (const [path, folder] of Object.entries(observed)) assert.equal(goDirOfPath(path), folder);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { readFence } from "./fence.ts";

const add = (login: string) => `SELECT lnd_fence.add_node('${login}');`;
const read = (file: string, text: string) => readFence([{ file, text: `${add("a")}\n${text}\n` }]);
const call = add("b");

/** SQL that is the same in a file of its own, a ConfigMap and a script's here-document. */
const anywhere = [
  [`--${call}`, false],
  [`  --${call.toLowerCase()}`, false],
  [`--later: ${call}`, false],
  [`SELECT 1; -- ${call}`, false],
  [`SELECT 1;--${call}`, false],
  [`/* ${call} */`, false],
  [`/*\n${call}\n*/`, false],
  [`/* it's /* nested */\n${call} */`, false],
  [`DO $$ BEGIN\n-- PERFORM lnd_fence.add_node('b');\nEND $$;`, false],
  [`/* a /* b */ c */ ${call}`, true],
  [`/* -- */ ${call}`, true],
  [`-- /*\n${call}\n-- */`, true],
  [`-- it's next\n${call}`, true],
  [`CREATE USER b PASSWORD 'x -- y'; ${call}`, true],
  [`SELECT 'it''s; /* '; ${call} SELECT ' */';`, true],
  ["SELECT lnd_fence.add_node( /* second */ 'b' );", true],
] as const;

const rows = [
  ...["setup.sql", "setup.sh", "job.yaml"].flatMap((file) =>
    anywhere.map(([text, isRun]) => [file, text, isRun] as const),
  ),
  ["setup.sql", `SELECT E'\\' -- '; ${call}`, true],
  ["setup.sql", `SELECT '\\'; -- ${call}`, false],
  ["setup.sql", `SELECT 'two\n-- lines'; ${call}`, true],
  ["setup.sql", `SELECT 1 AS "--"; ${call}`, true],
  ["setup.sql", `SELECT $a$ /* $a$; ${call}`, true],
  ["setup.sql", `\\echo it's next\n--${call}`, false],
  ["setup.sql", `/* never closed\n${call}`, false],
  ["setup.sh", `# psql -c "${call}"`, false],
  ["setup.sh", `psql -c "/* ${call} */"`, false],
  ["setup.sh", `psql --dbname lnd \\\n  --command="${call}"`, true],
  ["setup.sh", `kubectl exec pg -- psql -c "${call}"`, true],
  ["setup.sh", `cat /sql/*.sql\npsql -c "${call}"\nls /sql/*/`, true],
  ["job.yaml", `path: /*\nsql: ${call}\nschedule: "*/5 * * * *"`, true],
  ["job.yaml", `sql: "-- nodes\\n${call}"`, true],
] as const;

test("add_node counts unless it is in a comment", () => {
  for (const [file, text, isRun] of rows)
    assert.deepEqual(read(file, text)?.logins, isRun ? ["a", "b"] : ["a"], `${file}: ${text}`);
});

test("a comment neither creates nor hides a superuser", () => {
  for (const file of ["setup.sql", "setup.sh"]) {
    const listSuperusers = (text: string) => read(file, text)?.superusers;
    assert.deepEqual(listSuperusers("/* ALTER USER a SUPERUSER; */"), []);
    assert.deepEqual(listSuperusers("CREATE USER a /* not a SUPERUSER */;"), []);
    assert.deepEqual(listSuperusers("CREATE USER a -- for now;\n  SUPERUSER;"), ["a"]);
  }
});

test("a fence that is commented out is no fence", () => {
  assert.equal(readFence([{ file: "setup.sql", text: `/* ${call} */` }]), undefined);
});

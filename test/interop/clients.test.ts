import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { TestProcess } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const clients = fileURLToPath(new URL("../../clients", import.meta.url));
const timeout = 480_000;

/** Creates a stand-in for a built clone, and an empty project next to it. */
function createWorkspace(language: "go" | "python") {
  const folder = temporaryFolder();
  const clone = join(folder.path, "clone");
  const client = join(clone, "clients", language);
  const project = join(folder.path, "project");
  const bin = join(clone, "node_modules", ".bin");
  mkdirSync(bin, { recursive: true });
  mkdirSync(project);
  symlinkSync(
    realpathSync(join(clients, "..", "node_modules", ".bin", "leaderlab")),
    join(bin, "leaderlab"),
  );
  cpSync(join(clients, language), client, { recursive: true });
  const readme = readFileSync(join(client, "README.md"), "utf8");
  const [, install] = /^```sh install\n(.*?)^```$/ms.exec(readme) ?? [];
  assert.ok(install);
  const env = { CLONE: clone };
  const { files } = JSON.parse(readFileSync(join(clients, "..", "package.json"), "utf8"));
  const packedFiles = (files as string[]).filter((path) => path.startsWith(`clients/${language}/`));
  return {
    /** Unpacks the client as npm does, and installs it as its README says. */
    install: `mkdir -p node_modules/leaderlab
      (cd "$CLONE" && tar -cf - ${packedFiles.join(" ")}) | tar -xf - -C node_modules/leaderlab
      ${install}`,
    setPath: 'export PATH="$CLONE/node_modules/.bin:$PATH"',
    async run(script: string) {
      await using child = new TestProcess(["sh", "-ec", script], { cwd: project, env });
      const { code } = await child.ended;
      return { code, output: child.output };
    },
    [Symbol.dispose]: () => folder[Symbol.dispose](),
  };
}

const caught = /copy-1 and copy-2 worked at once, for \d+\.\d\d s/;

test("the Go client installs as its README says, catches the buggy worker and passes the repaired one", {
  ...needs(parts.go),
  timeout,
}, async () => {
  using workspace = createWorkspace("go");
  const installed = await workspace.run(`go mod init example
    ${workspace.install}
    ${workspace.setPath}
    cp "$CLONE/clients/go/example/worker_test.go" .
    cd "$CLONE/clients/go" && go test -count=1 . && go test -C example -count=1 ./shop`);
  assert.equal(installed.code, 0, installed.output);
  for (const worker of ["usual-mistake", "repaired"]) {
    const { code, output } = await workspace.run(`${workspace.setPath}
      go build -C "$CLONE/clients/go/example" -o "$PWD/worker" ./${worker}
      go test -count=1 -v .`);
    assert.equal(code, worker === "repaired" ? 0 : 1, output);
    assert.match(
      output,
      worker === "repaired" ? /copies: 2, partitions: 1, handovers: \d/ : caught,
    );
  }
});

test("passing tests leave no folder when leaderlab is not on the PATH", {
  ...needs(parts.go, parts.python),
  timeout,
}, async () => {
  using workspace = createWorkspace("go");
  const { code, output } = await workspace.run(`mkdir tmp node_modules
    cp -R "$CLONE/node_modules/.bin" node_modules
    cp -R "$CLONE/clients/go" "${clients}/python" .
    export TMPDIR="$PWD/tmp" PATH="$(echo "$PATH" | tr : '\\n' | grep -v /.bin$ | tr '\\n' :)"
    (cd go && go test -count=1 -run '^TestStartsAndStops$' .)
    (cd python && "${parts.python.program}" -c 'import leaderlab; leaderlab.Lab().close()')
    ls tmp`);
  assert.equal(code, 0, output);
  assert.doesNotMatch(output, /^leaderlab-/m);
});

test("the Python client installs as its README says, catches the buggy worker and passes the repaired one", {
  ...needs(parts.python),
  timeout,
}, async () => {
  using workspace = createWorkspace("python");
  // Create a separate virtual environment that borrows pip, pytest and etcd3gw from the shared one.
  const sitePackages = `import sysconfig; print(sysconfig.get_path("purelib"))`;
  const installed = await workspace.run(`"${parts.python.program}" -m venv --without-pip venv
    . venv/bin/activate
    "${parts.python.program}" -c '${sitePackages}' > "$(python3 -c '${sitePackages}')/shared.pth"
    ${workspace.install}
    ${workspace.setPath}
    cp "$CLONE/clients/python/example/test_worker.py" .
    ls venv/lib/*/site-packages/leaderlab/py.typed
    python3 -m pytest "$CLONE/clients/python/tests" "$CLONE/clients/python/example/test_shop.py"`);
  assert.equal(installed.code, 0, installed.output);
  for (const worker of ["usual_mistake.py", "repaired.py"]) {
    const { code, output } = await workspace.run(`${workspace.setPath}
      . venv/bin/activate
      cp "$CLONE/clients/python/example/${worker}" worker.py
      python3 -m pytest test_worker.py`);
    assert.equal(code, worker === "repaired.py" ? 0 : 1, output);
    assert.equal(caught.test(output), worker !== "repaired.py", output);
  }
});

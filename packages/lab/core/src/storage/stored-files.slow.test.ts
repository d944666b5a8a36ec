import assert from "node:assert/strict";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { OwnFiles } from "@leaderlab/lnd-node/real-files";
import { toFolderError } from "../folder/folder-problem.ts";
import type { LabOptions } from "../options/lab-options.ts";
import { startLab } from "../start-lab.ts";
import { freePorts, openFolder } from "../testing/open-folder.ts";

const network = "data/chain/bitcoin/regtest";
const [cert, key] = ["nodes/bob/tls.cert", "nodes/bob/tls.key"];
const admin = `nodes/bob/${network}/admin.macaroon`;
const backup = `nodes/bob/${network}/channel.backup`;
const manifest = "state/leaderlab.json";
const names = ["lnd-1", "lnd-2", "bob"];
const clock = createRealClock();
const root = fs.mkdtempSync(join(tmpdir(), "leaderlab-test-"));
const template = join(root, "template");

async function runLab(dir: string, options?: LabOptions): Promise<void> {
  await (await startLab({ dir, web: false, proxy: false, ...options })).stop();
}

before(() => runLab(template, { nodes: 2, peers: ["bob"], lndVersion: "0.19" }));
after(() => fs.rmSync(root, { recursive: true }));

/** Copies the template. With `isOld`, the copy lacks the records that earlier releases did not keep. */
async function copyLab(isOld = false) {
  const dir = fs.mkdtempSync(join(root, "lab-"));
  fs.cpSync(template, dir, { recursive: true });
  const warnings: string[] = [];
  const path = (name: string) => join(dir, name);
  const open = (options?: LabOptions, wallClock = clock) =>
    openFolder({ ...freePorts, ...options, dir }, warnings, wallClock);
  if (isOld) {
    const lab = await open();
    for (const name of names) fs.rmSync(path(`nodes/${name}/.leaderlab-files`));
    for (const name of ["manifest", ...names.map((node) => `files/${node}`)]) {
      lab.store.setRecord(name, undefined);
    }
    await lab.close();
  }
  return {
    dir,
    warnings,
    path,
    async reopen(options?: LabOptions, wallClock = clock) {
      const lab = await open(options, wallClock);
      await lab.close();
      return lab;
    },
    read: (name: string) => fs.readFileSync(path(name)),
    write(name: string, content: string | Buffer) {
      fs.mkdirSync(dirname(path(name)), { recursive: true });
      fs.writeFileSync(path(name), content);
    },
    listNodeFiles: () =>
      (fs.readdirSync(path("nodes"), { recursive: true }) as string[])
        .map((name) => `nodes/${name}`)
        .filter((name) => !fs.lstatSync(path(name)).isDirectory())
        .toSorted(),
  };
}

const damages: Record<string, (path: string) => void> = {
  missing: (path) => fs.rmSync(path),
  empty: (path) => fs.truncateSync(path),
  "cut off early": (path) => fs.truncateSync(path, 7),
  "cut in half": (path) => fs.truncateSync(path, fs.statSync(path).size >> 1),
  zeroed: (path) => fs.writeFileSync(path, Buffer.alloc(fs.statSync(path).size)),
};

for (const [damage, apply] of Object.entries(damages)) {
  test(`files that are ${damage} come back from the database`, async () => {
    const lab = await copyLab();
    const credentials = [cert, key, admin, "nodes/lnd-2/tls.key"];
    const expected = credentials.map(lab.read);
    const others = [backup, manifest, ".env", "lab.json", "nodes/bob/.leaderlab-files"];
    for (const name of [...credentials, ...others]) apply(lab.path(name));
    const { isNew, options } = await lab.reopen();
    assert.deepEqual(
      [isNew, options.nodes, options.lndFlags],
      [false, 2, ["--sim.version=0.19.3"]],
    );
    assert.deepEqual(credentials.map(lab.read), expected);
    assert.deepEqual([fs.existsSync(lab.path(backup)), lab.warnings], [false, []]);
  });
}

test("an earlier release's lab starts with its identities when all its other files are cut off", async () => {
  const lab = await copyLab(true);
  const readPubkeys = () =>
    JSON.parse(String(lab.read("lab.json"))).nodes.map(({ pubkey }: { pubkey: string }) => pubkey);
  const pubkeys = readPubkeys();
  for (const name of [...lab.listNodeFiles(), manifest, ".env", "lab.json"]) {
    fs.truncateSync(lab.path(name), 40);
  }
  await runLab(lab.dir);
  assert.deepEqual(readPubkeys(), pubkeys);
  assert.deepEqual((await lab.reopen({ peers: ["bob"], nodes: 2 })).manifest.peers, ["bob"]);
});

for (const isOld of [false, true]) {
  const which = isOld ? "an earlier release's lab" : "a lab";

  test(`a fresh start deletes all files of ${which}, and no others`, async () => {
    const lab = await copyLab(isOld);
    const own = lab.listNodeFiles();
    await assert.rejects(lab.reopen({ fresh: true, lndFlags: ["--no-such-flag"] }), /unknown flag/);
    assert.deepEqual(lab.listNodeFiles(), own);
    fs.cpSync(lab.path("nodes/bob"), lab.path("nodes/staging"), { recursive: true });
    const copies = lab.listNodeFiles().filter((name) => name.startsWith("nodes/staging/"));
    // Another wallet's files, and a macaroon with other permissions.
    lab.write(admin, lab.read(`nodes/lnd-1/${network}/admin.macaroon`));
    lab.write(backup, lab.read(own.find((name) => /lnd-\d.*backup/.test(name)) ?? ""));
    const invoice = `nodes/bob/${network}/invoices.macaroon`;
    lab.write(invoice, "mine");
    fs.rmSync(lab.path(key));
    fs.symlinkSync(lab.path("nodes/staging/tls.key"), lab.path(key));
    const added = [
      "nodes/README",
      "nodes/lnd-2/.leaderlab-files",
      `nodes/lnd-1/${network}/baked.macaroon`,
    ];
    for (const name of [...added, "state/backup.db"]) lab.write(name, "mine");
    assert.equal((await lab.reopen({ fresh: true })).isNew, true);
    assert.deepEqual(
      lab.listNodeFiles().filter((name) => !/(lnd-1|alice)\/\.leaderlab-files/.test(name)),
      [...copies, ...added, admin, backup, invoice, key].toSorted(),
    );
    assert.equal(String(lab.read("state/backup.db")), "mine");
  });

  test(`a user's file in the way of ${which} stops the start before anything is deleted`, async () => {
    for (const name of isOld ? [key, backup] : [cert, admin]) {
      const lab = await copyLab(isOld);
      lab.write(name, "mine\n");
      const [files, database] = [lab.listNodeFiles(), lab.read("state/lab.db")];
      const message = new RegExp(`${name} was not written by this lab`);
      await assert.rejects(lab.reopen({ fresh: true, peers: ["bob"] }), message);
      assert.deepEqual([lab.listNodeFiles(), lab.read("state/lab.db")], [files, database]);
      await assert.rejects(lab.reopen(), /was not written by this lab/);
      assert.equal(String(lab.read(name)), "mine\n");
    }
  });
}

test("a fresh start keeps what it cannot identify, and follows no link to a database", async () => {
  const lab = await copyLab(true);
  const macaroon = lab.read(admin);
  fs.renameSync(lab.path("state/lab.db"), lab.path("moved.db"));
  fs.symlinkSync(lab.path("moved.db"), lab.path("state/lab.db"));
  await assert.rejects(lab.reopen({ fresh: true }), /lab\.db is a symbolic link/);
  fs.rmSync(lab.path("state/lab.db"));
  lab.write("state/lab.db", "SQLite format 3");
  await lab.reopen({ fresh: true, peers: ["bob"] });
  assert.deepEqual(lab.read(`${admin}.old`), macaroon);
  assert.equal(String(lab.read("state/lab.db.old")), "SQLite format 3");
});

test("a follower may replace the macaroons that were copied to it", () => {
  for (const name of ["lnd-1", "lnd-2"]) {
    const lndDir = join(template, "nodes", name);
    assert.ok(new OwnFiles(lndDir).has(join(lndDir, network, "admin.macaroon")), name);
  }
});

test("a certificate from the future is replaced after the clock was set back", async () => {
  const lab = await copyLab();
  await lab.reopen({}, { ...clock, unixNow: () => clock.unixNow() - 3 * 86_400_000 });
  assert.equal(fs.existsSync(lab.path(cert)), false);
  assert.match(lab.warnings.join(), /certificate of bob, which is not valid yet/);
});

test("folder problems name the folder, the cause and a remedy", async () => {
  const lab = await copyLab();
  fs.rmSync(lab.path("nodes/bob/data"), { recursive: true });
  lab.write("nodes/bob/data", "mine");
  await assert.rejects(lab.reopen(), /nodes\/bob\/data is not a folder\. Move it away/);
  const explain = (fields: object) =>
    toFolderError(new Error("", { cause: Object.assign(new Error(), fields) }), "/lab")?.message;
  assert.match(explain({ code: "EACCES", port: -1 }) ?? "", /\/lab: permission denied.*Make the/);
  assert.match(explain({ code: "ENOSPC" }) ?? "", /\/lab: the disk is full.*Free some space/);
  assert.equal(explain({ code: "EACCES", port: 80 }), undefined);
  const missing = { code: "ENOENT", path: lab.path("link/file") };
  assert.match(explain(missing) ?? "", /: a file or folder is missing \(ENOENT on .*file\)/);
  fs.symlinkSync(lab.path("nowhere"), lab.path("link"));
  assert.match(explain(missing) ?? "", /link is a broken link/);
});

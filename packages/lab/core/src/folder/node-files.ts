import { existsSync, lstatSync, readdirSync, rmdirSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { walletPassword } from "@leaderlab/cluster-core";
import { makeFolder, readFile, replaceFile } from "@leaderlab/files";
import { isMacaroon, macaroonFiles, OwnFiles } from "@leaderlab/lnd-node/real-files";
import { clusterName, type LabStore, type StoredWallet } from "@leaderlab/lnd-sim";
import { classifyNodeFile, type Origin } from "./classify-node-file.ts";
import { checkFolders, checkWritable } from "./folder-problem.ts";
import { inTheWayError, isLink, isPresent, setAside } from "./inspect-file.ts";
import { isPair, listMissingHosts, tryParseCertificate } from "./tls-pair.ts";

/** Where lnd keeps its macaroons and its channel backup, below its directory. */
const networkFolder = "data/chain/bitcoin/regtest";
const [certFile, keyFile] = ["tls.cert", "tls.key"];
const backupFile = `${networkFolder}/channel.backup`;
const macaroonModes = new Map(
  Object.values(macaroonFiles).map(({ name, mode }) => [`${networkFolder}/${name}`, mode]),
);
/** The permission bits of the files that the database has a copy of. */
const credentialModes = new Map([[certFile, 0o644], [keyFile, 0o600], ...macaroonModes]);
const maxFileBytes = 64 * 1024 ** 2;

/** What a node's certificate must be valid for. */
export interface CertificateNeeds {
  /** Host names and IP addresses. */
  readonly hosts: readonly string[];
  readonly nowMs: number;
}

type Warn = (message: string) => void;

/**
 * The files in `nodes/NAME/`. `.leaderlab-files` lists the hashes of those that the lab wrote, and
 * no others are replaced or deleted. The database has a copy of the credentials, from which both
 * the files and that list are rebuilt.
 */
export class NodeFiles {
  readonly #lndDir: string;
  readonly #name: string;
  readonly #ownFiles: OwnFiles;
  readonly #store: LabStore | undefined;
  #wallet: Promise<StoredWallet | undefined> | undefined;

  /** `store` is undefined if the database is missing or damaged. */
  constructor(lndDir: string, store: LabStore | undefined) {
    this.#lndDir = lndDir;
    this.#name = basename(lndDir);
    this.#ownFiles = new OwnFiles(lndDir);
    this.#store = store;
  }

  /**
   * Prepares the folder for a start: restores missing and damaged credentials, and deletes what the
   * node must write again. Returns the hosts for which the certificate is renewed. Rejects with a
   * LabFolderError if a user's file would keep the node from starting.
   */
  async repair(needs: CertificateNeeds, warn: Warn): Promise<readonly string[]> {
    const origins = await this.#classify();
    const admin = `${networkFolder}/admin.macaroon`;
    if (origins.get(admin) === "foreign" && !isMacaroon(this.#read(admin) ?? Buffer.alloc(0))) {
      throw this.#inTheWay(admin);
    }
    if (origins.get(backupFile) === "foreign" && !(await this.#isLinkToBackup())) {
      throw this.#inTheWay(backupFile);
    }
    for (const [file, origin] of origins) if (origin === "damaged") rmSync(this.#path(file));
    const own = [...origins.keys()].filter((file) => origins.get(file) === "own");
    this.#ownFiles.add(own.map((file) => this.#path(file)));
    for (const [file, copy] of this.#readCopies()) {
      if (isPresent(this.#path(file))) continue;
      // The root key may have changed since the copy was made. The node then bakes a new macaroon.
      const isRevoked =
        macaroonModes.has(file) && !(await this.#openWallet())?.ownsMacaroon(basename(file), copy);
      if (!isRevoked) this.#write(file, copy);
    }
    return this.#checkTlsPair(origins, needs, warn);
  }

  /** Copies the credentials into the database, which saves them with its next transaction. */
  record(): void {
    const copies = this.#readCopies();
    for (const file of credentialModes.keys()) {
      const content = this.#readOwn(file);
      if (content !== undefined) copies.set(file, content);
    }
    this.#writeCopies(copies);
  }

  /**
   * Copies the macaroons that this node lacks from other nodes of its cluster. lnd writes them only
   * when it becomes the leader, but `lab.json` lists them from the start.
   */
  copyMacaroons(sources: readonly NodeFiles[]): void {
    for (const file of macaroonModes.keys()) {
      if (isPresent(this.#path(file))) continue;
      const content = sources.map((source) => source.#readOwn(file)).find(Boolean);
      if (content !== undefined) this.#write(file, content);
    }
  }

  /** Makes the macaroons that this node has match those of the node that has revoked them. */
  followRevocation(revoker: NodeFiles): void {
    for (const file of macaroonModes.keys()) {
      const [own, current] = [this.#readOwn(file), revoker.#readOwn(file)];
      if (own === undefined || current?.equals(own)) continue;
      if (current === undefined) rmSync(this.#path(file));
      else this.#write(file, current);
    }
    // A later start must not restore a macaroon that was deleted on purpose.
    this.#writeCopies([...this.#readCopies()].filter(([file]) => !macaroonModes.has(file)));
    this.record();
  }

  /**
   * Returns a function that deletes the lab's files. If a new wallet is to use the folder, rejects
   * with a LabFolderError when the user's files would keep it from working.
   */
  async planRemoval({ isReused }: { readonly isReused: boolean }): Promise<(warn: Warn) => void> {
    const origins = await this.#classify();
    const hasUsersPair =
      [certFile, keyFile].every((file) => origins.get(file) === "foreign") && this.#hasPair();
    for (const [file, origin] of origins) {
      const isUsable = hasUsersPair && (file === certFile || file === keyFile);
      if (isReused && origin === "foreign" && !isUsable) throw this.#inTheWay(file);
    }
    return (warn) => {
      for (const [file, origin] of origins) {
        if (origin === "own" || origin === "damaged") rmSync(this.#path(file), { force: true });
        if (origin === "unknown" && isReused) setAside(this.#path(file), warn);
      }
      this.#ownFiles.clear();
      for (const folder of this.#listFolders().toReversed()) removeIfEmpty(folder);
    };
  }

  /** Deletes the lab's files and the database's copy of them. */
  async remove(options: { readonly isReused: boolean }, warn: Warn): Promise<void> {
    (await this.planRemoval(options))(warn);
    this.#writeCopies([]);
  }

  /** Rejects with a LabFolderError if a folder that the lab has never used has files in the way. */
  async checkUnused(): Promise<void> {
    for (const file of (await this.#classify()).keys()) {
      if (!(file.startsWith("tls.") && this.#hasPair())) throw this.#inTheWay(file);
    }
  }

  /** Removes the TLS pair if the node must create a new one. */
  #checkTlsPair(
    origins: ReadonlyMap<string, Origin>,
    { hosts, nowMs }: CertificateNeeds,
    warn: Warn,
  ) {
    const files = [certFile, keyFile].filter((file) => isPresent(this.#path(file)));
    const foreign = files.find((file) => origins.get(file) === "foreign");
    const hasPair = this.#hasPair();
    const missingHosts = hasPair ? listMissingHosts(this.#read(certFile), hosts) : [];
    if (foreign !== undefined && !hasPair) throw this.#inTheWay(foreign);
    if (foreign !== undefined && missingHosts.length > 0) {
      warn(`${this.#path(certFile)} is yours, and lacks the names ${missingHosts.join(", ")}`);
    }
    // lnd renews an expired certificate, but not one from before the clock was set back.
    const isPremature =
      Date.parse(tryParseCertificate(this.#read(certFile))?.validFrom ?? "") > nowMs;
    const isValid = hasPair && !isPremature;
    const isUsable = isValid && missingHosts.length === 0;
    if (foreign !== undefined || isUsable) return [];
    for (const file of files) {
      if (origins.get(file) === "unknown") setAside(this.#path(file), warn);
      else rmSync(this.#path(file));
    }
    this.#writeCopies([...this.#readCopies()].filter(([file]) => macaroonModes.has(file)));
    const hadTlsFiles = origins.has(certFile) || origins.has(keyFile);
    if (hadTlsFiles && !isValid) {
      warn(
        `replacing the TLS certificate of ${this.#name}, which is ${hasPair ? "not valid yet" : "damaged"}. Clients need the new tls.cert.`,
      );
    }
    return missingHosts;
  }

  /** Returns the origin of each file that exists. A symbolic link is always the user's. */
  async #classify(): Promise<ReadonlyMap<string, Origin>> {
    checkFolders(this.#listFolders());
    checkWritable([...this.#listFolders(), this.#path(backupFile)]);
    const copies = this.#readCopies();
    const origins = new Map<string, Origin>();
    const shared = { cert: this.#read(certFile), openWallet: () => this.#openWallet() };
    for (const file of [...credentialModes.keys(), backupFile]) {
      const path = this.#path(file);
      if (!isPresent(path)) continue;
      const content = isLink(path) ? undefined : this.#read(file);
      const known = { ...shared, path, copy: copies.get(file), isListed: this.#ownFiles.has(path) };
      origins.set(file, content ? await classifyNodeFile({ ...known, content }) : "foreign");
    }
    return origins;
  }

  async #isLinkToBackup(): Promise<boolean> {
    const path = this.#path(backupFile);
    if (!isLink(path)) return false;
    const content = this.#read(backupFile);
    return content ? !!(await this.#openWallet())?.ownsBackup(content) : !existsSync(path);
  }

  #openWallet(): Promise<StoredWallet | undefined> {
    const store = this.#store;
    if (store === undefined) return Promise.resolve(undefined);
    this.#wallet ??= store.listDatabases().then((names) => {
      const isNode = !names.includes(this.#name) && /^lnd-\d+$/.test(this.#name);
      return store.openWallet(isNode ? clusterName : this.#name, walletPassword);
    });
    return this.#wallet;
  }

  #readCopies(): Map<string, Buffer> {
    const record = this.#store?.getRecord(`files/${this.#name}`) ?? "{}";
    const entries = Object.entries<string>(JSON.parse(record));
    const known = entries.filter(([file]) => credentialModes.has(file));
    return new Map(known.map(([file, base64]) => [file, Buffer.from(base64, "base64")]));
  }

  #writeCopies(copies: Iterable<readonly [string, Buffer]>): void {
    const entries = [...copies].map(([file, content]) => [file, content.toString("base64")]);
    const text = entries.length === 0 ? undefined : JSON.stringify(Object.fromEntries(entries));
    this.#store?.setRecord(`files/${this.#name}`, text);
  }

  #hasPair(): boolean {
    return isPair(this.#read(certFile), this.#read(keyFile));
  }

  #read(file: string): Buffer | undefined {
    const stats = statSync(this.#path(file), { throwIfNoEntry: false });
    const isReadable = stats?.isFile() && stats.size <= maxFileBytes;
    return isReadable ? readFile(this.#path(file), maxFileBytes) : undefined;
  }

  #readOwn(file: string): Buffer | undefined {
    const content = this.#read(file);
    return content && this.#ownFiles.has(this.#path(file)) ? content : undefined;
  }

  #write(file: string, content: Buffer): void {
    const path = this.#path(file);
    makeFolder(dirname(path), 0o700);
    replaceFile(path, content, credentialModes.get(file));
    this.#ownFiles.add([path]);
  }

  /** Lists the node's folder and those below it, parents first. */
  #listFolders(): readonly string[] {
    const parts = ["", ...networkFolder.split("/")];
    return parts.map((_, depth) => join(this.#lndDir, ...parts.slice(0, depth + 1)));
  }

  #inTheWay(file: string): Error {
    return inTheWayError(this.#path(file), "Move it away, and the lab writes its own.");
  }

  #path(file: string): string {
    return join(this.#lndDir, file);
  }
}

function removeIfEmpty(folder: string): void {
  const isFolder = lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() === true;
  if (isFolder && readdirSync(folder).length === 0) rmdirSync(folder);
}

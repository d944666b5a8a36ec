/**
 * Generates src/gen/ from protos/: types and schemas for every API, and dedicated codecs where speed
 * matters. Run it with `npm run gen`. src/generated.test.ts fails if the committed files are stale.
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readApiHistory, renderApiHistory } from "./api-history.ts";
import { loadProtos } from "./load-protos.ts";
import { selectPackages } from "./model.ts";
import { renderCodecs } from "./render-codecs.ts";
import { renderMethods } from "./render-methods.ts";
import { renderSchema } from "./render-schema.ts";
import { renderServices } from "./render-services.ts";
import { renderTypes, type TypeFiles } from "./render-types.ts";

/**
 * The protobuf packages in each generated types file. Packages whose type names clash get separate
 * files.
 */
const typeFiles: TypeFiles = {
  etcd: ["mvccpb", "authpb", "etcdserverpb", "v3electionpb", "v3lockpb", "grpc.health.v1"],
  lnd: ["lnrpc", "verrpc", "lnclipb"],
  "lnd-autopilot": ["autopilotrpc"],
  "lnd-chain": ["chainrpc"],
  "lnd-invoices": ["invoicesrpc"],
  "lnd-neutrino": ["neutrinorpc"],
  "lnd-peers": ["peersrpc"],
  "lnd-router": ["routerrpc"],
  "lnd-signer": ["signrpc"],
  "lnd-walletkit": ["walletrpc"],
  "lnd-watchtower": ["watchtowerrpc"],
  "lnd-wtclient": ["wtclientrpc"],
};

/** Files whose messages get generated codecs. The others use table-driven ones. */
const withCodecs = ["etcd"];

/** Returns the content of every generated file by name. It reads only protos/. */
export function generate(): Map<string, string> {
  const model = loadProtos();
  const files = new Map<string, string>();
  for (const name of Object.keys(typeFiles)) {
    files.set(`${name}.ts`, renderTypes(model, name, typeFiles));
  }
  for (const name of withCodecs) {
    const selected = selectPackages(model, typeFiles[name] ?? []);
    files.set(`${name}-codecs.ts`, renderCodecs(selected, name));
    files.set(`${name}-services.ts`, renderServices(selected, name));
  }
  const [etcdFile, ...lndFiles] = Object.values(typeFiles);
  const etcd = selectPackages(model, etcdFile ?? []);
  const lnd = selectPackages(model, lndFiles.flat());
  files.set("etcd-schema.ts", renderSchema(etcd, "etcdSchema"));
  files.set("lnd-schema.ts", renderSchema(lnd, "lndSchema"));
  files.set("lnd-methods.ts", renderMethods(lnd, "lndMethods"));
  files.set("lnd-history.ts", renderApiHistory(readApiHistory()));
  return files;
}

if (import.meta.main) {
  const folder = join(import.meta.dirname, "../src/gen");
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of generate()) writeFileSync(join(folder, name), text);
}

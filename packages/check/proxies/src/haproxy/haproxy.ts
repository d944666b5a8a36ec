import { hasLine, type Notice } from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { generateHaproxy } from "./generate-haproxy.ts";
import { haproxyListeners } from "./haproxy-listeners.ts";
import { haproxyPools } from "./haproxy-pools.ts";
import { readHaproxy } from "./read-haproxy.ts";
import { haproxyEngine } from "./run-haproxy.ts";

/** Matches `backend lnd` or `frontend api from base`, but not nginx's `listen 80;`. */
const sectionHeader =
  /^\s*(frontend|backend|listen)\s+\S*[^\s;{](\s+(from\s+)?[^\s;{]+)?\s*(#.*)?$/;

/** The proxy format for HAProxy. */
export const haproxy = {
  name: "haproxy",
  title: "HAProxy",
  defaultFileNames: ["haproxy.cfg"],
  isAlwaysProxy: true,
  fileNames: /(^|\/)haproxy[^/]*\.(cfg|conf)$/,
  recognises: ({ text }) =>
    hasLine(text, sectionHeader) && hasLine(text, /^\s+(server|bind|mode)\s/),
  read(source) {
    const notices: Notice[] = [];
    const file = readHaproxy(source);
    return { pools: haproxyPools(file, notices), listeners: haproxyListeners(file), notices };
  },
  adviseUsingAllAddresses: ({ host, takes }, count) =>
    `Use \`server-template lnd ${count} ${host}:PORT\`${takes === "unused" ? "" : " with `resolvers` and `init-addr none`"}.`,
  generate: generateHaproxy,
  findsLeader: true,
  engine: haproxyEngine,
} as const satisfies ProxyFormat;

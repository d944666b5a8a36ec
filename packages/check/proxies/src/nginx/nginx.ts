import { hasLine } from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { noticeUnread } from "../includes/unread-includes.ts";
import { allDirectives } from "../text/read-blocks.ts";
import { generateNginx } from "./generate-nginx.ts";
import { nginxListeners } from "./nginx-listeners.ts";
import { nginxPools } from "./nginx-pools.ts";
import { listHttp1Notices } from "./nginx-unevaluated.ts";
import { nginxIncludes, readNginx } from "./read-nginx.ts";
import { nginxEngine } from "./run-nginx.ts";

/** Matches the start of a block, such as `server {` or `upstream lnd {`. */
const blockStart = /^\s*(upstream\s+\S+|server|events|http|stream|location\s[^{]*)\s*(\{|$)/;

/** Matches a directive such as `listen 80;`, also after another on the same line. */
const commonDirective =
  /^(?:.*[{;])?\s*(proxy_pass|grpc_pass|listen|include|worker_connections)\s[^;{}]*;/;

/** nginx support, for complete configurations and for site files. */
export const nginx = {
  name: "nginx",
  title: "nginx",
  defaultFileNames: ["nginx.conf", "default.conf"],
  isAlwaysProxy: false,
  fileNames: /(^|\/)nginx[^/]*\.conf$/,
  recognises: ({ text }) => hasLine(text, blockStart) && hasLine(text, commonDirective),
  read(source) {
    const file = readNginx(source);
    const pools = nginxPools(file);
    const unread = allDirectives(file.directives)
      .filter(({ name }) => name.text === "include")
      .map((item) => noticeUnread(item, file));
    return {
      pools,
      listeners: nginxListeners(file, pools),
      notices: [...unread, ...listHttp1Notices(pools, file)],
    };
  },
  includes: nginxIncludes,
  generate: generateNginx,
  findsLeader: false,
  engine: nginxEngine,
} as const satisfies ProxyFormat;

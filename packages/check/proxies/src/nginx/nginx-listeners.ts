import type { ProxyListener } from "@leaderlab/check-model";
import { parseHostAddress } from "../text/address.ts";
import { allDirectives } from "../text/read-blocks.ts";
import type { NginxPool } from "./nginx-pools.ts";
import { findEnclosingBlock, type NginxFile } from "./read-nginx.ts";

/** Returns a listener for each `listen` directive, with the upstreams that its server block uses. */
export function nginxListeners(
  file: NginxFile,
  pools: readonly NginxPool[],
): readonly ProxyListener[] {
  const byServer = Map.groupBy(
    pools.flatMap(({ subject, passes }) =>
      passes.map(({ directive }) => ({ subject, server: findEnclosingBlock(directive, "server") })),
    ),
    ({ server }) => server,
  );
  return allDirectives(file.directives)
    .filter(({ name }) => name.text === "listen")
    .map(({ args: [address], parent, from, to }) => ({
      name: "",
      ...parseHostAddress((address?.text ?? "").replace(/^(?=\d+$)/, "*:")),
      position: file.at(from, to),
      pools: [...new Set(byServer.get(parent)?.map(({ subject }) => subject))],
    }));
}

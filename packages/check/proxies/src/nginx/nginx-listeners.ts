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
  return allDirectives(file.directives)
    .filter(({ name }) => name.text === "listen")
    .map(({ args: [address], parent, from, to }) => ({
      name: "",
      ...parseHostAddress((address?.text ?? "").replace(/^(?=\d+$)/, "*:")),
      position: file.at(from, to),
      pools: pools
        .filter(({ passes }) =>
          passes.some((pass) => findEnclosingBlock(pass.directive, "server") === parent),
        )
        .map(({ subject }) => subject),
    }));
}

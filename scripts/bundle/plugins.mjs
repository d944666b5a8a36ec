// The esbuild plugins of the npm package's bundle.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, sep } from "node:path";
import { root } from "../install.mjs";
import { bypassBarrels } from "./bypass-barrels.mjs";

/**
 * Rewrites four things in the workspace's sources:
 *
 * - An import from a large package bypasses its barrel.
 * - A package that is loaded on first use with `createRequire` is bundled unless it is external.
 * - `import.meta.url` becomes the module's source path. Code that reads a neighbouring file (a
 *   scenario, the page) then still finds it, because the package ships it at its workspace path.
 * - `instanceof` matches the errors, promises and bytes of any realm.
 * @type {import("esbuild").Plugin}
 */
export const rewriteSources = {
  name: "rewrite-sources",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/](packages|apps)[\\/].*\.ts$/ }, ({ path }) => {
      const sourcePath = JSON.stringify(`../${relative(root, path).replaceAll(sep, "/")}`);
      const contents = bypassBarrels(readFileSync(path, "utf8"), path)
        .replaceAll(/createRequire\(import\.meta\.url\)(?=\("[^"]+"\))/g, "require")
        .replaceAll("import.meta.url", `new URL(${sourcePath},import.meta.url).href`)
        .replaceAll(/(?<=\binstanceof )(Error|Promise|Uint8Array)\b/g, "anyRealm.$1");
      return { contents, loader: "ts" };
    });
  },
};

/**
 * Loads Node's modules that set timers through `loadWithNodeTimers`, so that they never keep a fake.
 * @type {import("esbuild").Plugin}
 */
export const keepNodeTimers = {
  name: "keep-node-timers",
  setup({ onLoad, onResolve }) {
    const namespace = "builtin";
    onResolve({ filter: /^(node:)?(child_process|http|http2|https|net|tls)$/ }, ({ path }) => ({
      path: path.replace("node:", ""),
      namespace,
      sideEffects: false,
    }));
    onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: `module.exports = loadWithNodeTimers("node:${path}");`,
    }));
  },
};

/**
 * Puts etcd3's service definitions into the bundle, in place of the .proto files that it would read
 * from its own folder.
 * @type {import("esbuild").Plugin}
 */
export const inlineEtcd3Protos = {
  name: "inline-etcd3-protos",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]etcd3[\\/]lib[\\/]connection-pool\.js$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      const call = /loadSync\)\(`[^`]+rpc\.proto`/;
      if (!call.test(text))
        throw new Error("etcd3 no longer loads rpc.proto in connection-pool.js");
      const { Root } = createRequire(path)("protobufjs");
      const file = join(dirname(path), "../proto/rpc.proto");
      const definitions = new Root().loadSync(file, { keepCase: true }).toJSON();
      return { contents: text.replace(call, () => `fromJSON)(${JSON.stringify(definitions)}`) };
    });
  },
};

/**
 * Keeps proto-loader from building reflection descriptors for etcd3's messages, which nothing reads.
 * @type {import("esbuild").Plugin}
 */
export const skipDescriptors = {
  name: "skip-descriptors",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]proto-loader[\\/]build[\\/]src[\\/]index\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace('require("protobufjs/ext/descriptor")', "{}")
        .replaceAll(/\w+\.toDescriptor\('proto3'\)/g, "({ file: [], $$type: { toObject() {} } })"),
    }));
  },
};

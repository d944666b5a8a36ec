// Preloaded into every Node process, so that Linux shows the differences of macOS that are known to
// matter: one loopback address, no /proc, and shorter socket addresses. It cannot imitate BSD's sockets
// and tools, or APFS.
const fs = require("node:fs");
const { syncBuiltinESMExports } = require("node:module");
const { Server } = require("node:net");

const maxSocketPathBytes = 103;

Object.defineProperty(process, "platform", { value: "darwin" });

for (const name of ["existsSync", "readFileSync", "readdirSync", "readlinkSync", "statSync"]) {
  const original = fs[name];
  fs[name] = (path, ...rest) =>
    original(/^\/proc(\/|$)/.test(path) ? `/missing${path}` : path, ...rest);
}

const { listen } = Server.prototype;
Server.prototype.listen = function (...args) {
  const host = String(args[0]?.host ?? args[1]);
  const path = String(args[0]?.path ?? args[0]);
  const isForeignHost = host.startsWith("127.") && !/^127(\.0)*\.1$/.test(host);
  const isTooLong = path.startsWith("/") && Buffer.byteLength(path) > maxSocketPathBytes;
  if (!isForeignHost && !isTooLong) return listen.apply(this, args);
  const code = isForeignHost ? "EADDRNOTAVAIL" : "ENAMETOOLONG";
  process.nextTick(() => this.emit("error", Object.assign(new Error(`listen ${code}`), { code })));
  return this;
};

syncBuiltinESMExports();

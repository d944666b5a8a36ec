import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";

/** Creates a temporary folder that is removed after the test. */
export function tempFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Occupies a port until the test ends. The server resets every connection. */
export async function occupyPort(t: TestContext): Promise<number> {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());
  return (server.address() as AddressInfo).port;
}

/**
 * Replaces an export of a Node built-in module until the test ends, including its named imports.
 */
export function replaceBuiltin(t: TestContext, module: object, name: string, value: unknown): void {
  const original: unknown = Reflect.get(module, name);
  const set = (to: unknown) => {
    Reflect.set(module, name, to);
    syncBuiltinESMExports();
  };
  set(value);
  t.after(() => set(original));
}

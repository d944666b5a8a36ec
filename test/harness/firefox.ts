import { on, once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { WebSocket } from "ws";
import { TestProcess } from "./child-process.ts";
import { laptop } from "./looks.ts";
import { parts } from "./required-part.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/**
 * Opens each URL in the system's Firefox, and returns the string that `script` resolves with there.
 * It speaks WebDriver BiDi itself, because Playwright sends commands that Firefox ESR doesn't know.
 */
export async function evaluateInFirefox(
  urls: readonly string[],
  script: string,
): Promise<readonly string[]> {
  using folder = temporaryFolder();
  // Without DNS, Firefox's background services reach nothing.
  writeFileSync(join(folder.path, "user.js"), 'user_pref("network.dns.disabled", true);\n');
  await using firefox = new TestProcess(
    [parts.firefox.program, "--headless", "--profile", folder.path, "--remote-debugging-port", "0"],
    { env: { HOME: folder.path } },
  );
  const [address] = /ws:\S+/.exec(await firefox.line(/WebDriver BiDi listening/)) ?? [];
  const socket = new WebSocket(`${address}/session`);
  await once(socket, "open");
  // With no subscriptions and one command at a time, each message answers the latest command.
  const messages = on(socket, "message");
  const send = async (method: string, params: object) => {
    socket.send(JSON.stringify({ id: 1, method, params }));
    const { type, message, result } = JSON.parse(String((await messages.next()).value?.[0]));
    if (type !== "success" || result.type === "exception")
      throw new Error(`${method} failed: ${message ?? result.exceptionDetails.text}`);
    return result;
  };
  await send("session.new", { capabilities: {} });
  const values: string[] = [];
  for (const url of urls) {
    const { context } = await send("browsingContext.create", { type: "tab" });
    await send("browsingContext.setViewport", { context, viewport: laptop.viewport });
    await send("browsingContext.navigate", { context, url, wait: "complete" });
    const evaluation = { expression: script, target: { context }, awaitPromise: true };
    values.push((await send("script.evaluate", evaluation)).result.value);
  }
  await send("browser.close", {});
  await firefox.ended;
  return values;
}

import type { LabListener } from "../common/proxy-engine.ts";
import { findEnclosingBlock, findInherited, type NginxDirective } from "./read-nginx.ts";

const hasFlag = ({ args }: NginxDirective, flag: string) =>
  args.slice(1).some(({ text }) => text === flag);

const getPort = ({ args }: NginxDirective) => /\d+$/.exec(args[0]?.text ?? "")?.[0];

/**
 * Returns an edit for each `listen` of a server, which moves it to a port of its own on loopback. It
 * keeps only TLS and HTTP/2, as flags, which is the form that every version of nginx accepts.
 */
export function listListeners(
  server: NginxDirective,
  all: readonly NginxDirective[],
  hasGrpc: boolean,
): readonly LabListener["listen"][] {
  const { block = [], blockFrom = server.to } = server;
  const stream = findEnclosingBlock(server, "stream");
  const isListen = ({ name }: NginxDirective) => name.text === "listen";
  const isOn = (name: string) => block[0] && findInherited(block[0], name)?.args[0]?.text === "on";
  const format = (port: number, listen?: NginxDirective) => {
    // The servers on one port share its flags, whichever of them sets one.
    const siblings = all.filter(
      (other) =>
        isListen(other) &&
        findEnclosingBlock(other, "stream") === stream &&
        getPort(other) === (listen ? getPort(listen) : "80"),
    );
    const isShared = (flag: string) => siblings.some((other) => hasFlag(other, flag));
    const isTls = isShared("ssl") || isOn("ssl");
    // Without TLS, the flag would shut out HTTP/1, which `http2 on` does not.
    const isHttp2 = isShared("http2") || (isOn("http2") && (isTls || hasGrpc));
    return `listen 127.0.0.1:${port}${isTls ? " ssl" : ""}${isHttp2 ? " http2" : ""};`;
  };
  const listens = block.filter(isListen);
  if (listens.length === 0)
    return [(port) => [{ from: blockFrom, to: blockFrom, text: ` ${format(port)}` }]];
  return listens.map((listen) => (port) => [
    { from: listen.from, to: listen.to, text: format(port, listen) },
  ]);
}

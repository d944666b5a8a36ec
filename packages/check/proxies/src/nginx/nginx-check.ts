import type { BodyMatch, PoolCheck, Position } from "@leaderlab/check-model";
import { computeDetection } from "../common/detection.ts";
import { parseProxyDuration } from "../common/time-span.ts";
import { parseRequestLine } from "../text/http-request.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import type { NginxPass } from "./nginx-pass.ts";
import type { NginxDirective, NginxFile } from "./read-nginx.ts";

type NginxCheck = PoolCheck & {
  readonly detection?: ReturnType<typeof computeDetection>;
};

/** Reads NGINX Plus's `health_check` and `match`. Open-source nginx has only passive checks. */
export function readHealthCheck(
  passes: readonly NginxPass[],
  file: NginxFile,
  position: Position,
): NginxCheck {
  for (const { directive, kind, isTls } of passes) {
    const healthCheck = findDirective(directive.parent?.block, "health_check");
    if (healthCheck === undefined) continue;
    const location = file.at(healthCheck.from, healthCheck.to);
    const option = (name: string) =>
      healthCheck.args.find(({ text }) => text.startsWith(`${name}=`))?.text.slice(name.length + 1);
    const match = allDirectives(file.directives).find(
      ({ name, args, block }) =>
        name.text === "match" && block !== undefined && args[0]?.text === option("match"),
    );
    const detection = computeDetection({
      intervalMs: parseProxyDuration(option("interval") ?? "5", "s") ?? 0,
      timeoutMs: 5000,
      failures: Number(option("fails") ?? 1),
      position: location,
    });
    const sent = parseRequestLine(findDirective(match?.block, "send")?.args[0]?.text ?? "");
    if (kind === "stream" && sent === undefined)
      return { kind: "tcp", position: location, detection };
    const port = option("port");
    return {
      kind: "http",
      position: location,
      requestPosition: location,
      method: sent?.method ?? "GET",
      path: sent?.path ?? option("uri") ?? "/",
      ...(port !== undefined && { port: Number(port) }),
      transport: isTls ? "tls" : "plain",
      bodies: (match?.block ?? []).flatMap(readBodyMatch),
      hasMacaroon: false,
      detection,
    };
  }
  const script = passes[0]?.upstream?.block?.find(({ name }) => /^balancer_by_lua/.test(name.text));
  if (script === undefined) return { kind: "passive", position };
  const location = file.at(script.from, script.name.to);
  return {
    kind: "unknown",
    position: location,
    reason: `lets a script choose (${script.name.text})`,
  };
}

function readBodyMatch({ name, args }: NginxDirective): readonly BodyMatch[] {
  const [first, second] = args;
  if (!/^(body|expect)$/.test(name.text) || first === undefined) return [];
  const isRegex = second !== undefined;
  return [{ pattern: (second ?? first).text, isRegex, isNegated: first.text === "!~" }];
}

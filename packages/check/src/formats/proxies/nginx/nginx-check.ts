import type { BodyMatch, PoolCheck } from "../../../model/deployment/proxied-pool.ts";
import type { Position } from "../../../model/finding.ts";
import { detectionOf } from "../detection.ts";
import { requestIn } from "../text/http-request.ts";
import { allDirectives, directiveIn } from "../text/read-blocks.ts";
import { spanMs } from "../time-span.ts";
import type { NginxPass } from "./nginx-pass.ts";
import type { NginxDirective, NginxFile } from "./read-nginx.ts";

/** A check, and how soon it marks a server down. */
type NginxCheck = PoolCheck & {
  readonly detection?: ReturnType<typeof detectionOf>;
};

/** `health_check` and `match` are nginx Plus' directives; open-source nginx has no active checks. */
export function checkOf(
  passes: readonly NginxPass[],
  file: NginxFile,
  position: Position,
): NginxCheck {
  for (const { directive, kind, isTls } of passes) {
    const found = directiveIn(directive.parent?.block, "health_check");
    if (found === undefined) continue;
    const place = file.at(found.from, found.to);
    const option = (name: string) =>
      found.args.find(({ text }) => text.startsWith(`${name}=`))?.text.slice(name.length + 1);
    const match = allDirectives(file.directives).find(
      ({ name, args, block }) =>
        name.text === "match" && block !== undefined && args[0]?.text === option("match"),
    );
    const detection = detectionOf({
      intervalMs: spanMs(option("interval") ?? "5", "s") ?? 0,
      timeoutMs: 5000,
      failures: Number(option("fails") ?? 1),
      position: place,
    });
    const sent = requestIn(directiveIn(match?.block, "send")?.args[0]?.text ?? "");
    if (kind === "stream" && sent === undefined) return { kind: "tcp", position: place, detection };
    const port = option("port");
    return {
      kind: "http",
      position: place,
      requestPosition: place,
      method: sent?.method ?? "GET",
      path: sent?.path ?? option("uri") ?? "/",
      ...(port !== undefined && { port: Number(port) }),
      transport: isTls ? "tls" : "plain",
      bodies: (match?.block ?? []).flatMap(bodyOf),
      hasMacaroon: false,
      detection,
    };
  }
  const script = passes[0]?.upstream?.block?.find(({ name }) => /^balancer_by_lua/.test(name.text));
  if (script === undefined) return { kind: "passive", position };
  const place = file.at(script.from, script.name.to);
  return { kind: "unknown", position: place, reason: `lets a script choose (${script.name.text})` };
}

/** `body ~ "…"` for HTTP; `expect "…"` and `expect ~ "…"` for a stream. */
function bodyOf({ name, args }: NginxDirective): readonly BodyMatch[] {
  const [first, second] = args;
  if (!/^(body|expect)$/.test(name.text) || first === undefined) return [];
  const isRegex = second !== undefined;
  return [{ pattern: (second ?? first).text, isRegex, isNegated: first.text === "!~" }];
}

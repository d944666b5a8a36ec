import {
  type FailurePenalty,
  macaroonHeaders,
  type ProxiedPool,
  type ProxySetting,
} from "@leaderlab/check-model";
import { parseProxyDuration } from "../common/time-span.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import type { CaddySegment } from "./caddy-site.ts";
import type { Caddyfile } from "./read-caddyfile.ts";

/** Reads what a `reverse_proxy` does to an app's requests, and after one of them has failed. */
export function readRequestSettings(
  { block = [] }: CaddySegment,
  isGrpc: boolean,
  file: Caddyfile,
): Pick<ProxiedPool, "retry" | "macaroonRemoval" | "failurePenalty"> {
  return {
    retry: findRetry(block, file),
    macaroonRemoval: findMacaroonRemoval(block, isGrpc, file),
    failurePenalty: findFailurePenalty(block, file),
  };
}

function findRetry(block: readonly CaddySegment[], file: Caddyfile): ProxySetting | undefined {
  const isSet = (name: string) => /[1-9]|unlimited/.test(getValue(block, name));
  const matcher = block.find((item) => item.name.text === "lb_retry_match" && mayMatchPost(item));
  if (matcher === undefined || !(isSet("lb_retries") || isSet("lb_try_duration"))) return undefined;
  return {
    name: "lb_retry_match",
    position: file.at(matcher.name.from, matcher.name.to),
    // Caddy can send a request's body again only if it has buffered it.
    ...(!isSet("request_buffers") && { condition: "a client sends a write without a body" }),
    fix: { advice: "Remove `lb_retry_match`, or add `method GET` to it." },
  };
}

const getValue = (block: readonly CaddySegment[], name: string) =>
  findDirective(block, name)?.args[0]?.text ?? "";

/** Returns false if a matcher set, on one line or in a block, excludes POST. */
function mayMatchPost({ args, block = [] }: CaddySegment): boolean {
  const flatten = (item: CaddySegment) => allDirectives([item]).flatMap(({ words }) => words);
  return [args, ...block.map(flatten)].every((words) => {
    const text = words.map((word) => word.text).join(" ");
    const namesPost = /\bPOST\b/i.test(text);
    if (text.startsWith("not method ")) return !namesPost;
    const selectsMethods = /^method |^expression .*method(?:\(|\}? *==)/.test(text);
    return !selectsMethods || namesPost || /!|\|\|/.test(text);
  });
}

function findMacaroonRemoval(
  block: readonly CaddySegment[],
  isGrpc: boolean,
  file: Caddyfile,
): ProxySetting | undefined {
  const header = macaroonHeaders[isGrpc ? "grpc" : "rest"];
  const rules = block.filter(({ name }) => name.text === "header_up");
  const getField = ({ args }: CaddySegment) => args[0]?.text.toLowerCase() ?? "";
  const removal = rules.find((rule) => {
    const field = getField(rule);
    return field.endsWith("*") && field.startsWith("-")
      ? header.startsWith(field.slice(1, -1))
      : field === `-${header}`;
  });
  const addsOwn = rules.some((rule) => getField(rule).replace(/^\+/, "") === header);
  if (removal === undefined || addsOwn) return undefined;
  return { name: "header_up", position: file.at(removal.from, removal.to) };
}

function findFailurePenalty(
  block: readonly CaddySegment[],
  file: Caddyfile,
): FailurePenalty | undefined {
  const directive = findDirective(block, "fail_duration");
  const ms = parseProxyDuration(getValue(block, "fail_duration"), "s");
  if (directive === undefined || !ms) return undefined;
  return {
    name: "fail_duration",
    position: file.at(directive.from, directive.to),
    ms,
    failures: Number(getValue(block, "max_fails")) || 1,
    fix: { advice: "Remove `fail_duration`, or set it to a few seconds.", edits: [] },
  };
}

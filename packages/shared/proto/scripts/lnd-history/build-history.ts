import type { ApiHistory } from "../api-history.ts";
import { listElements, readApi } from "./read-api.ts";
import { readFlags } from "./read-flags.ts";
import type { ReleaseSource } from "./release-tags.ts";
import { renderProto } from "./render-proto.ts";

/** Compares releases, given oldest first. Returns their history, and our .proto files by name. */
export function buildHistory(sources: readonly ReleaseSource[]) {
  const apis = sources.map(readApi);
  const columns = sources.map(
    (source, index) =>
      new Map([
        ...(apis[index] ?? []).flatMap((file) => [...listElements(file)]),
        ...readFlags(source).map(({ name, isHidden }) => [`flag ${name}`, isHidden] as const),
      ]),
  );
  const keys = new Set(columns.flatMap((column) => [...column.keys()]));
  const rows = [...keys].sort().map((key) => {
    const letters = columns.map((column) =>
      column.has(key) ? (column.get(key) ? "d" : "+") : "-",
    );
    return [key, letters.join("")] as const;
  });
  const history: ApiHistory = {
    releases: sources.map(({ version }) => version),
    rows: new Map(rows.filter(([, letters]) => /[^+]/.test(letters))),
  };
  const files = Map.groupBy(apis.toReversed().flat(), ({ name }) => name);
  const protos = new Map([...files].map(([name, releases]) => [name, renderProto(releases)]));
  return { history, protos };
}

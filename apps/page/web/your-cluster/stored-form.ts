import { hasSecret } from "@leaderlab/text";
import {
  type ClusterForm,
  exampleForm,
  readClusterLink,
  writeClusterLink,
} from "../../src/your-cluster/cluster-link.ts";
import { StoredList } from "../ui/stored-list.ts";

/** A link has only some lines of lnd.conf, so the tab keeps the whole form. */
const storedFields = new StoredList("sessionStorage", "leaderlab-your-cluster");

export function storeForm(form: ClusterForm): void {
  // A browser may write this storage to disk, to restore its tabs.
  const conf = form.conf.replace(/^.+$/gm, (line) =>
    hasSecret(line.replaceAll(" ", "")) ? line.replace(/=.*/, "=hidden") : line,
  );
  storedFields.write(Object.entries({ ...form, conf }));
}

/** Returns the form that was last simulated in this tab, unless the URL fragment names another. */
export function restoreForm(hash: string): ClusterForm {
  const isField = (entry: unknown): entry is [string, string] =>
    Array.isArray(entry) && Object.hasOwn(exampleForm, entry[0]) && typeof entry[1] === "string";
  const stored = { ...exampleForm, ...Object.fromEntries(storedFields.read().filter(isField)) };
  const isStored = !hash.includes("=") || hash === `#${writeClusterLink(stored)}`;
  return isStored ? stored : readClusterLink(hash);
}

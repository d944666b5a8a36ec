import type { NetworkView } from "../../../src/develop/network-view.ts";
import type { Selection } from "../selection.ts";

/** A form of the side panel, and the node that it is about. */
export type FormRequest =
  | { readonly form: "addNode" }
  | { readonly form: "openChannel"; readonly from: string; readonly to?: string }
  | { readonly form: "fund" | "removeNode"; readonly name: string };

/** What the contents of the side panel can read and do. */
export interface PanelContext {
  readonly view: NetworkView;
  /** Without a chain, there are no channels and no funds. */
  readonly hasChain: boolean;
  readonly select: (selection: Selection) => void;
  readonly showForm: (request: FormRequest) => void;
  /** Runs a command of the lab, and shows its result. */
  readonly run: (command: () => Promise<string>) => void;
}

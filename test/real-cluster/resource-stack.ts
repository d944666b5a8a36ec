import { temporaryFolder } from "../harness/temporary-folder.ts";
import type { Resources } from "./environment.ts";

/** A temporary folder, and the resources that use it. Disposing of it releases them, newest first. */
export class ResourceStack implements Resources, AsyncDisposable {
  readonly #temporary = temporaryFolder();
  readonly #resources: AsyncDisposable[] = [];
  readonly folder = this.#temporary.path;

  readonly defer: Resources["defer"] = (resource) => {
    this.#resources.unshift(resource);
    return resource;
  };

  async [Symbol.asyncDispose](): Promise<void> {
    for (const resource of this.#resources.splice(0)) await resource[Symbol.asyncDispose]();
    this.#temporary[Symbol.dispose]();
  }
}

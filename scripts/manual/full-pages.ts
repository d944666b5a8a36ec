import { renderCommandHelp, renderCommands } from "../reference/commands-page.ts";
import { explainRules, renderRules } from "../write-rules.ts";

/**
 * Returns the pages that say more on the site than in the package, by path. They include what
 * `leaderlab help` and `leaderlab explain` print, because the site's readers may not have leaderlab.
 */
export async function renderFullPages(): Promise<ReadonlyMap<string, string>> {
  return new Map([
    ["docs/reference/commands.md", `${renderCommands()}\n${await renderCommandHelp()}`],
    ["docs/reference/rules.md", `${renderRules()}\n${explainRules()}\n`],
  ]);
}

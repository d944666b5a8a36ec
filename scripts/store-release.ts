/**
 * Replaces the copy of the latest release's examples and the snapshot of its documented names with
 * today's. The compatibility tests hold the product against both until the next release.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { readSurface, surfacePath } from "../test/compatibility/documented-surface.ts";
import { releasedFolder, writeFiles } from "../test/compatibility/released-examples.ts";
import { findExamples, runnersBySuffix } from "../test/embedding/documented-examples.ts";
import { projectFiles, root, type SourceFile } from "../test/tidy/source-files.ts";

const files = projectFiles()
  .filter(({ path }) => path.startsWith("examples/"))
  .map(({ path, text }) => ({ path: path.replace("examples/", ""), text }));
const blocks = projectFiles()
  .filter(({ path }) => path.endsWith(".md"))
  .flatMap(listCodeBlocks);
rmSync(join(root, releasedFolder), { recursive: true, force: true });
writeFiles(join(root, releasedFolder), [...files, ...blocks]);

const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const surface = { version, ...(await readSurface()) };
writeFileSync(join(root, surfacePath), `${JSON.stringify(surface, null, 2)}\n`);

/** Returns a page's runnable code blocks as files, such as `etcd-1.test.js` for the first of etcd.md. */
function listCodeBlocks(page: SourceFile): readonly SourceFile[] {
  const name = basename(page.path, ".md").toLowerCase();
  return findExamples([page]).map(({ runner, code }, index) => {
    const suffix = Object.keys(runnersBySuffix).find((key) => runnersBySuffix[key] === runner);
    return { path: `${name}-${index + 1}.${suffix}.js`, text: code };
  });
}

/**
 * `npm run check-releases` compares the releases of lnd and etcd that we recommend with the tags of
 * their repositories. Exit code 0: both are the newest; 1: one is not; 2: the tags could not be read.
 */
import { spawnSync } from "node:child_process";
import { recommendedReleases } from "@leaderlab/lnd-timing";

/** Every release of lnd is called beta. Neither pattern matches a release candidate. */
const programs = [
  ["lnd", "https://github.com/lightningnetwork/lnd", /refs\/tags\/v(\d+\.\d+\.\d+)-beta$/gm],
  ["etcd", "https://github.com/etcd-io/etcd", /refs\/tags\/v(\d+\.\d+\.\d+)$/gm],
] as const;

const compareReleases = new Intl.Collator("en", { numeric: true }).compare;

function listTags(repository: string): string {
  const env = { ...process.env, GIT_TERMINAL_PROMPT: "0" };
  const args = ["ls-remote", "--tags", "--refs", repository];
  const git = spawnSync("git", args, { env, encoding: "utf8", timeout: 120_000 });
  if (git.status === 0) return git.stdout;
  const cause = git.error?.message ?? git.stderr.trim();
  console.error(`Could not list the tags of ${repository}. Try again later.\n${cause}`);
  process.exit(2);
}

for (const [name, repository, pattern] of programs) {
  const ours = recommendedReleases[name];
  const releases = Array.from(listTags(repository).matchAll(pattern), ([, found = ""]) => found);
  const newest = releases.sort(compareReleases).at(-1);
  if (newest === ours) {
    console.log(`${name} ${ours} is the newest release.`);
    continue;
  }
  console.error(
    `We recommend ${name} ${ours}, but the newest release in ${repository} is ${newest ?? "unknown"}. ` +
      'Follow "Recommend a newer release of lnd or etcd" in contributing/recipes.md.',
  );
  process.exitCode = 1;
}

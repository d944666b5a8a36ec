/**
 * Lists the links that lead to no page of the manual, or to no anchor in it. `pages` maps file names
 * to HTML, and `base` is the manual's path. VitePress checks neither anchors nor links in HTML.
 */
export function findDeadLinks(pages: ReadonlyMap<string, string>, base: string): readonly string[] {
  const origin = "http://manual.invalid";
  const course = new URL(`${base}..`, origin).href;
  return [...pages].flatMap(([name, html]) => {
    const links = [...html.matchAll(/<a [^>]*?href="([^"]*)"/g)].map(([, link = ""]) => link);
    const dead = links.filter((link) => {
      const url = new URL(link, origin + base + name);
      if (url.origin !== origin || url.href.split("#")[0] === course) return false;
      if (!url.pathname.startsWith(base)) return true;
      const target = pages.get(url.pathname.slice(base.length) || "index.html");
      const anchor = decodeURIComponent(url.hash.slice(1));
      return target === undefined || (anchor !== "" && !target.includes(` id="${anchor}"`));
    });
    return [...new Set(dead)].map((link) => `${name}: ${link}`);
  });
}

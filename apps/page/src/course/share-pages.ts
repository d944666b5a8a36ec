import {
  basicsLesson,
  coreQuestions,
  describeScore,
  lessonHash,
  mergedLessons,
  parseScore,
} from "./curriculum.ts";

/** What a chat or social network shows for a link. */
export interface Preview {
  readonly title: string;
  readonly description: string;
  /** The name of a file in web/previews. */
  readonly image: string;
  readonly imageAlt: string;
}

/** The preview of the site itself. */
export const sitePreview: Preview = {
  title: "How clusters fail, in 15 minutes",
  description:
    "Seven short lessons that build one lnd cluster. Guess how it fails, watch that play out in your browser, and add the part that fixes it.",
  image: "course.png",
  imageAlt: "How clusters fail, in 15 minutes. Two servers both act as the leader of one wallet.",
};

/** The preview of a link to the result of this lesson. Its question's link must not give it away. */
const threeLeadersResult: Preview = {
  title: "45 seconds without etcd. Three lnd leaders, one wallet.",
  description:
    "Predicted by simulation and confirmed on real lnd: split brain in 7 of 10 runs, with default settings and the outage timed just before a keep-alive.",
  image: "three-leaders.png",
  imageAlt:
    "After a 45-second etcd outage, three lnd nodes act as leader on one wallet for about a minute.",
};

/**
 * Returns the static page that previews a URL fragment and redirects to it, if there is one. Such
 * pages are needed because crawlers ignore fragments.
 */
export function previewPageName(hash: string): string | undefined {
  const isShared = /^(lesson=[a-z0-9-]+|result=three-leaders|score=[01]+)$/.test(hash);
  return isShared ? `${hash.replace("=", "-")}.html` : undefined;
}

/** Returns the preview of every fragment that has its own page. */
export function listPreviews(
  lessons: readonly {
    readonly lesson: string;
    readonly title: string;
    readonly question: { readonly ask: string };
  }[],
): ReadonlyMap<string, Preview> {
  const previews = new Map([
    [`lesson=${basicsLesson.lesson}`, { ...sitePreview, title: basicsLesson.title }],
    ["result=three-leaders", threeLeadersResult],
  ]);
  for (const { lesson, title, question } of lessons) {
    const description = `${question.ask} Make a guess, then watch it play out in your browser.`;
    for (const hash of [`lesson=${lesson}`, lessonHash(lesson)])
      previews.set(hash, { ...sitePreview, title, description });
  }
  for (const [name, successor] of mergedLessons)
    previews.set(`lesson=${name}`, previews.get(`lesson=${successor}`) ?? sitePreview);
  // Without their leading 1, these numbers are all scores of every length.
  for (let bits = 2; bits < 2 ** (coreQuestions.length + 1); bits++) {
    const digits = bits.toString(2).slice(1);
    const title = `How clusters fail: I got ${describeScore(parseScore(digits) ?? [])}. Your turn.`;
    previews.set(`score=${digits}`, { ...sitePreview, title });
  }
  return previews;
}

/** Renders a preview's meta tags. `siteUrl` ends with a slash, or is empty for relative URLs. */
export function renderPreviewTags(preview: Preview, siteUrl: string, page = ""): string {
  const { title, description, image, imageAlt } = preview;
  const properties = {
    type: "website",
    site_name: "leaderlab",
    title,
    description,
    ...(siteUrl !== "" && { url: `${siteUrl}${page}` }),
    image: `${siteUrl}${image}`,
    "image:width": "1200",
    "image:height": "630",
    "image:alt": imageAlt,
  };
  return [
    `<title>${escapeHtml(title)} · leaderlab</title>`,
    `<meta name="description" content="${escapeHtml(description)}" />`,
    ...Object.entries(properties).map(
      ([name, content]) => `<meta property="og:${name}" content="${escapeHtml(content)}" />`,
    ),
    '<meta name="twitter:card" content="summary_large_image" />',
  ].join("\n    ");
}

/** Renders the page that previews a fragment and redirects to it. */
export function renderPreviewPage(hash: string, preview: Preview, siteUrl: string): string {
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    ${renderPreviewTags(preview, siteUrl, previewPageName(hash))}
    <link rel="icon" href="icon.svg" type="image/svg+xml" />
    <meta http-equiv="refresh" content="0; url=./#${hash}" />
  </head>
  <body><a href="./#${hash}">${escapeHtml(preview.title)}</a></body>
</html>
`;
}

function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

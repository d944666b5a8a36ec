import {
  maxSentenceLength,
  poseQuestion,
  questionTopics,
  writeQuestionLink,
} from "../src/lessons/own-question.ts";
import { confirmOn, copyLink } from "./copy-link.ts";
import { make, type PageChild, part } from "./elements.ts";
import { savePage } from "./save.ts";
import type { Screen } from "./screen.ts";
import type { PlayerStage } from "./stage.ts";

const isLocal = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1\]|(.+\.)?localhost)$/.test(location.hostname);
const localWords =
  "A link to this address works only on your computer. One HTML file works for anyone, without a server.";

/** "Copy link". On an address that others cannot open, it offers the run as a file instead. */
export async function shareScreen(
  { link = "", question }: Screen,
  { player, ttlMs }: PlayerStage,
): Promise<void> {
  if (!isLocal || player.events.length === 0)
    return confirmOn(part("copy-link"), await copyLink(link));
  const save = () => savePage(question ?? { events: player.events, ttlMs });
  showDialog("Share this", ...drawWays(save, () => link));
}

/** "Make this a question": about what follows the cursor. Only what the run answers is offered. */
export function makeQuestion({ link }: Screen, { player, ttlMs }: PlayerStage): void {
  player.setPlaying(false);
  const run = {
    events: [...player.knownEvents],
    nowMs: player.knownMs,
    stopMs: Math.round(player.cursorMs),
    ttlMs,
  };
  const topics = [...questionTopics].filter(([topic]) =>
    poseQuestion({ topic, sentence: "" }, run),
  );
  const title = "Make this a question";
  if (topics.length === 0) {
    const advice =
      "Nothing happens after this moment. Break something, or go back on the timeline to before the cluster recovers.";
    showDialog(title, make("p", {}, advice));
    return;
  }
  const suggested = player.actions.findLast(({ event }) => event.atMs <= run.stopMs);
  const sentence = make<HTMLInputElement>("input", {
    maxlength: maxSentenceLength,
    value: suggested && `${suggested.words}.`,
  });
  const topic = make<HTMLSelectElement>(
    "select",
    {},
    ...topics.map(([value, { ask }]) => make("option", { value }, ask)),
  );
  const chosen = () => ({ topic: topic.value, sentence: sentence.value.trim() });
  showDialog(
    title,
    make("p", { class: "quiet" }, "It opens stopped at this moment, and asks for a guess."),
    make("label", {}, "What has happened, in one sentence", sentence),
    make("label", {}, "Your question", topic),
    ...drawWays(
      () => savePage(poseQuestion(chosen(), run) ?? run),
      link === undefined ? undefined : () => writeQuestionLink(link, chosen()),
    ),
  );
}

/** The file and the link, the more useful one first. A live or recorded run has no link. */
function drawWays(
  save: () => Promise<void>,
  link: (() => string) | undefined,
): readonly PageChild[] {
  const button = (words: string, isMain: boolean, act: () => Promise<string>) => {
    const onclick = async ({ target }: Event) => confirmOn(target as Element, await act());
    return make(
      "button",
      { type: "button", class: isMain && "main", "aria-live": "polite", onclick },
      words,
    );
  };
  const file = button("Save one HTML file", isLocal || link === undefined, () =>
    save().then(
      () => "Saved",
      () => "Not saved: the server does not answer",
    ),
  );
  if (link === undefined) return [file];
  const copy = button(isLocal ? "Copy the link anyway" : "Copy the link", !isLocal, () =>
    copyLink(link()),
  );
  return isLocal ? [make("p", {}, localWords), file, copy] : [copy, file];
}

function showDialog(title: string, ...content: readonly PageChild[]): void {
  const dialog: HTMLDialogElement = make(
    "dialog",
    { class: "share", "aria-label": title, onclose: () => dialog.remove() },
    make("h2", {}, title),
    ...content,
    make("button", { type: "button", class: "plain", onclick: () => dialog.close() }, "Close"),
  );
  document.body.appendChild(dialog).showModal();
}

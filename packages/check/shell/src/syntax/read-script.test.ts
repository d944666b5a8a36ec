import assert from "node:assert/strict";
import { test } from "node:test";
import { literalText, ShellSyntaxError } from "@leaderlab/check-model";
import { readScript } from "./read-script.ts";
import { walkCommands } from "./walk-commands.ts";

/** The texts of a script's commands, as they are written. */
async function written(text: string): Promise<readonly string[]> {
  const commands = [...walkCommands(await readScript(text))];
  return commands.filter(({ kind }) => kind === "simple").map(({ range }) => text.slice(...range));
}

test("each command has its range, even after comments and heredocs that look like it", async () => {
  const text = `# lncli state
x=$(lncli state |
  grep -o WAITING)
if [ "$x" = a ] || lncli state; then
  cat <<EOF
lncli state
EOF
  lncli state 2>&1 >/dev/null
fi`;
  assert.deepEqual(await written(text), [
    "x=$(lncli state |\n  grep -o WAITING)",
    '[ "$x" = a ]',
    "lncli state",
    "cat <<EOF",
    "lncli state 2>&1 >/dev/null",
  ]);
  const last = [...walkCommands(await readScript(text))].at(-1);
  assert.equal(last?.range[0], text.lastIndexOf("lncli state"));
});

test("a word that the parser rewrites does not misplace the commands after it", async () => {
  for (const first of [
    '[ "$n" = "0" ]',
    '[[ "$n" == "0" ]]',
    "source <(a b)",
    'declare -A ports=(["a"]=1)',
    "echo $[ 1 + 2 ] 'a''b'",
    "< /dev/urandom head -c1",
    `(( n += \${#1} - 1 ))`,
  ]) {
    const commands = ["a", "b", first, "c", "echo 0 > d", "e"];
    assert.deepEqual(await written(commands.join("\n")), commands);
  }
});

test("valid bash that just-bash rejects is read all the same", async () => {
  for (const first of ['x=$(\n  cat <<<"$y"\n)', "x=$(\n  # it's (\n  a\n)"])
    assert.deepEqual(await written(`${first}\necho '<<<'`), [first, "echo '<<<'"]);
  assert.deepEqual(await written("case $a in\n  n=* | m=1) b=2 ;;\nesac"), ["b=2"]);
});

test("words are read as a shell reads them, with their ranges", async () => {
  for (const [text, words] of [
    [`a 'b "c' "d 'e" f\\ g`, ["a", 'b "c', "d 'e", "f g"]],
    [`x"y"'z'`, ["xyz"]],
    ["a \\\n  b # c", ["a", "b"]],
    ["''", [""]],
    ["$'a\\nb'", ["a\nb"]],
  ] as const) {
    const [command] = (await readScript(text)).items;
    assert.ok(command?.kind === "simple", text);
    assert.deepEqual(command.words.map(literalText), words, text);
  }
});

test("loops, functions and groups reach from their first word to their last", async () => {
  for (const text of [
    "while ! a; do b & c; done",
    "until a; do b; done >/dev/null",
    "for x in a b; do c; done",
    "if a; then b; elif c; then d; else e; fi",
    "case $x in a|b) c;; *) d ;; esac",
    "f() { a; }",
    "(a; b)",
    "[[ a && b ]]",
  ]) {
    const [command] = (await readScript(`true\n${text}\nfalse`)).items.slice(1);
    assert.equal(`true\n${text}\nfalse`.slice(...(command?.range ?? [])), text);
  }
});

test("invalid syntax is rejected with its position", async () => {
  for (const [text, line] of [
    ["a 'b", 1],
    ["a\nif b; then c", 2],
    ["done", 1],
    ["a\nb $(c", 2],
  ] as const) {
    await assert.rejects(readScript(text), (error) => {
      assert.ok(error instanceof ShellSyntaxError, text);
      assert.equal(text.slice(0, error.offset).split("\n").length, line, text);
      return true;
    });
  }
});

test("each part of a word has its kind, its quoting and its range", async () => {
  const text = `a ~/x"$v \${w:-{1}}"'q'$((1 + (2)))$(b c)\`d\` <(e) {1,2} *.log ""`;
  const [command] = (await readScript(text)).items;
  assert.ok(command?.kind === "simple");
  const parts = command.words.slice(1).flatMap((word) => word.parts);
  const described = parts.map((part) => {
    const quoted = "isQuoted" in part && part.isQuoted ? " quoted" : "";
    return `${part.kind}${quoted}${"isFile" in part ? " file" : ""}: ${text.slice(...part.range)}`;
  });
  assert.deepEqual(described, [
    ...["text: ~", "text: /x", "variable quoted: $v", "text quoted:  "],
    ...[`variable quoted: \${w:-{1}}`, "text quoted: q", "arithmetic: $((1 + (2)))"],
    ...["command: $(b c)", "command: `d`", "command file: <(e)"],
    ...["text: {1,2}", "text: *", "text: .log", "text quoted: "],
  ]);
  assert.ok(parts.some((part) => part.kind === "variable" && part.operation === ":-{1}"));
  assert.ok(parts.some((part) => part.kind === "arithmetic" && part.text === "1 + (2)"));
});

test("assignments and redirections are kept apart from a command's words", async () => {
  const text = "A=1 B=(x y) C= c 2>err d <in &>>all <<-E\n\tbody\nE";
  const [command] = (await readScript(text)).items;
  assert.ok(command?.kind === "simple");
  const { assignments, words, redirects } = command;
  assert.deepEqual(words.map(literalText), ["c", "d"]);
  assert.deepEqual(
    assignments.map(({ name, value }) => `${name}:${text.slice(...value.range)}`),
    ["A:1", "B:x y)", "C:"],
  );
  assert.deepEqual(
    redirects.map(
      ({ descriptor, operator, target }) =>
        `${descriptor}${operator}${literalText(target)?.trim()}`,
    ),
    ["2>err", "0<in", "1&>all", "0<<body"],
  );
});

test("lists, loops and tests keep their operators and words", async () => {
  const text = "! a && b || c &\nuntil d; do (e); done; for i in i 2; do [[ $x = y ]]; ((z)); done";
  const commands = [...walkCommands(await readScript(text))];
  const described = commands.flatMap((one) => {
    if (one.kind === "and-or") return one.rest.map(({ operator }) => operator);
    if (one.kind === "pipeline") return `${one.isNegated} ${text.slice(...one.range)}`;
    if (one.kind === "loop") return `${one.isUntil} ${text.slice(...one.condition.range)}`;
    if (one.kind === "group") return `${one.isSubshell}`;
    if (one.kind !== "for" && one.kind !== "simple") return one.kind;
    return one.words.map(({ range }) => text.slice(...range)).join(" ");
  });
  assert.deepEqual(described, [
    ...["background", "&&", "||", "true ! a", "a", "b", "c", "true d", "d", "true", "e"],
    ...["i 2", "[[ $x y ]]", "(( ))"],
  ]);
});

test("a syntax error points at the word that is not expected", async () => {
  await assert.rejects(readScript("a\nb; done"), { offset: 5 });
  await assert.rejects(readScript("; a"), { offset: 0 });
});

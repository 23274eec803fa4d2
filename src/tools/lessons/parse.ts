// Parses the Markdown of a lesson. The role of each part follows from its position.

import { Lexer, type MarkedToken, type Tokens } from 'marked';
import { isUnfinished, LineBuffer } from '../../lab/bash/interact.ts';
import { type DiagramSubject, parseSubject, viewOf } from '../../lab/observe/view-model/subject.ts';
import { viewNamed, viewNames } from '../../lab/observe/view-model/view-names.ts';
import { currentScript } from '../../lab/session/stored/current-commands.ts';
import {
  type Block,
  type Cause,
  type Choice,
  type CommandBlock,
  type Inline,
  inlinesIn,
  isExercise,
  type Language,
  type Lesson,
  type Prose,
  plainText,
  type Section,
  type SourceLine,
  type Step,
  solutionOf,
  type Variable,
  type WrongAttempt,
} from './lesson.ts';
import { inlineOf, isBuiltIn, proseOf } from './markdown.ts';

/** A malformed lesson. The message is `FILE:LINE: problem`. */
export class LessonError extends Error {
  override readonly name = 'LessonError';
}

/** Without a `view` block, a lesson has the first view that its text mentions. */
const viewMentions = [
  ['raft', /\bRaft view\b|Raft 视图/],
  ['update', /\bupdate view\b|更新视图/],
  ['network', /\bnetwork view\b|网络视图/],
] as const;

/** The maximum length of a lesson, in characters. */
const maxLength = 200_000;

/**
 * @param file the name for error messages
 * @throws LessonError
 */
export function parseLesson(file: string, source: string): Lesson {
  const parser = new Parser(file);
  if (source.length > maxLength) parser.fail(1, `a lesson may have at most ${maxLength} characters`);
  const text = normalized(source);
  let [offset, line] = [0, 1];
  for (const token of Lexer.lex(text).filter(isBuiltIn)) {
    const start = Math.max(offset, text.indexOf(token.raw, offset));
    parser.add(token, line + lineBreaks(text.slice(offset, start)));
    line += lineBreaks(text.slice(offset, start + token.raw.length));
    offset = start + token.raw.length;
  }
  return parser.finish(text);
}

/** Drops a byte order mark, front matter, control characters and no-break spaces, and keeps the line numbers. */
function normalized(source: string): string {
  return source
    .replace(/^\ufeff/, '')
    .replace(/\r+\n|\r/g, '\n')
    .replaceAll('\u00a0', ' ')
    .replace(/[^\P{Cc}\n\t]/gu, '')
    .replace(/^---\n.*?\n---\n/s, (matter) => '\n'.repeat(lineBreaks(matter)));
}

function lineBreaks(text: string): number {
  return text.split('\n').length - 1;
}

/**
 * The language of most of the words in the headings and the text. Code does not count. A Chinese character counts
 * as a word, so a Chinese lesson may have many English terms.
 */
function languageOfText(sections: readonly Draft[]): Language {
  const prose = sections.flatMap((section): Prose[] => [
    { kind: 'paragraph', content: section.title },
    ...blocksIn(section).flatMap((block) => (block.kind === 'prose' ? block.prose : [])),
  ]);
  const text = inlinesIn(prose)
    .map((inline) => (inline.kind === 'text' ? inline.text : ''))
    .join(' ');
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return count(/\p{Script=Han}/gu) > count(/[a-z]+/gi) ? 'zh' : 'en';
}

/** What the playground shows. A section without a `subject` or `view` block inherits the picture of its parent. */
type Picture = Pick<Section, 'view' | 'subjects'>;

/** A section while it is being read. */
interface Draft {
  readonly line: number;
  readonly title: readonly Inline[];
  picture?: Picture;
  readonly before: Block[];
  readonly until: SourceLine[];
  mustSurviveRestart: boolean;
  isGuarded: boolean;
  readonly after: Block[];
  readonly hints: Prose[][];
  readonly wrongRepairs: WrongAttempt[];
  readonly mistakes: SourceLine[];
  /** What-if branches and causes. */
  readonly subsections: Draft[];
}

function draft(line: number, title: readonly Inline[]): Draft {
  return {
    line,
    title,
    before: [],
    until: [],
    mustSurviveRestart: false,
    isGuarded: false,
    after: [],
    hints: [],
    wrongRepairs: [],
    mistakes: [],
    subsections: [],
  };
}

class Parser {
  readonly #file: string;
  readonly #steps: Draft[] = [];
  readonly #variables: Variable[] = [];
  /** The title, the introduction and the setup. */
  #intro: Draft | undefined;
  #current: Draft | undefined;
  #takeaway: readonly Prose[] = [];

  constructor(file: string) {
    this.#file = file;
  }

  fail(line: number, problem: string): never {
    throw new LessonError(`${this.#file}:${line}: ${problem}`);
  }

  add(token: MarkedToken, line: number): void {
    const section = this.#current;
    if (token.type === 'space') return;
    const isComment = token.type === 'html' && token.raw.trimStart().startsWith('<!--');
    if (token.type === 'heading' && token.depth <= 3) this.#heading(token, line);
    else if (section === undefined) {
      if (!isComment) this.fail(line, 'a lesson must start with its title: `# Title`');
    } else if (token.type === 'code') this.#code(section, token, line);
    else if (isComment) {
      const [, text] = /^\s*<!--(.*?)-->\s*$/s.exec(token.raw) ?? [];
      if (text === undefined)
        this.fail(line, 'the comment is not closed; end it with `-->` and a line break');
      openBlocksOf(section).push({ kind: 'proof', line, commands: this.#commands(text, line) });
    } else if (token.type === 'list' && token.items.some(({ task }) => task))
      this.#question(section, token, line);
    else if (token.type === 'blockquote' && /^\[!(?:TIP|IMPORTANT)\]/i.test(token.text))
      this.#alert(section, token, line);
    else {
      if (token.type === 'list' && /^\s+(?:```|~~~)(?:sh|bash|shell)\b/m.test(token.raw))
        this.fail(line, 'commands inside a list do not run; remove the indentation of the `sh` block');
      for (const prose of proseOf([token])) openBlocksOf(section).push({ kind: 'prose', line, prose });
    }
  }

  finish(text: string): Lesson {
    const intro = this.#intro ?? this.fail(1, 'a lesson must start with its title: `# Title`');
    if (this.#steps.length === 0)
      this.fail(intro.line, 'the lesson has no steps; start each with `## Heading`');
    const view = viewMentions.find(([, name]) => name.test(text))?.[0] ?? 'machines';
    const picture = intro.picture ?? { view, subjects: [] };
    const lesson: Lesson = {
      title: plainText(intro.title),
      language: languageOfText([intro, ...this.#steps]),
      intro: intro.before,
      steps: this.#steps.map((step) => this.#step(step, step.picture ?? picture)),
      variables: this.#variables,
      takeaway: this.#takeaway,
      showsRaft: /\braft\b/i.test(text),
    };
    const others = lesson.steps.flatMap((step, i) => [
      ...((i === 0 && isExercise(lesson)) || solutionOf(step).length > 0 ? [] : [step]),
      ...step.whatIfs,
    ]);
    const [misplaced] = others.flatMap(({ wrongRepairs }) => wrongRepairs);
    if (misplaced !== undefined)
      this.fail(
        misplaced.line,
        'a wrong repair belongs in a step that has a solution, or in a cause of an exercise',
      );
    return lesson;
  }

  #step(step: Draft, picture: Picture): Step {
    const causes = step.subsections
      .filter((each) => blocksIn(each).some(isSetup))
      .map((each) => causeOf(each, picture));
    const whatIfs = step.subsections
      .filter((each) => !blocksIn(each).some(isSetup))
      .map((each) => sectionOf(each, each.picture ?? picture));
    const section = sectionOf(step, picture);
    for (const cause of causes) {
      if (step !== this.#steps[0])
        this.fail(cause.line, 'a cause (`###` with an `sh hidden` block) belongs below the first step');
      if (section.until.length === 0) this.fail(step.line, 'the step needs a goal; add an `sh until` block');
    }
    for (const each of [section, ...whatIfs]) {
      const [solution] = solutionOf(each);
      if (solution !== undefined && each.until.length === 0)
        this.fail(solution.line, 'a solution needs a goal; add an `sh until` block to its step');
    }
    return { ...section, causes, whatIfs };
  }

  #heading({ depth, tokens }: Tokens.Heading, line: number): void {
    const section = draft(line, inlineOf(tokens));
    if (depth === 1) {
      if (this.#intro !== undefined) this.fail(line, 'a lesson has only one title; start a step with `##`');
      this.#intro = section;
    } else if (this.#intro === undefined) this.fail(line, 'a lesson must start with its title: `# Title`');
    else if (depth === 2) this.#steps.push(section);
    else {
      const step =
        this.#steps.at(-1) ?? this.fail(line, 'a what-if branch (`###`) must follow a step (`##`)');
      step.subsections.push(section);
    }
    this.#current = section;
  }

  #code(section: Draft, token: Tokens.Code, line: number): void {
    if (
      token.codeBlockStyle !== 'indented' &&
      (!/\n\s*(?:```|~~~)[`~]*\s*$/.test(token.raw) || hasOpeningFence(token))
    )
      this.fail(line, 'the code block is not closed; end it with a line of three backticks');
    const [language = '', ...flags] = (token.lang ?? '').toLowerCase().split(/\s+/);
    const blocks = openBlocksOf(section);
    if (language === 'text') {
      const previous = blocks.pop();
      if (previous?.kind !== 'commands' || previous.expected.length > 0)
        this.fail(line, 'a `text` block must directly follow the `sh` block whose output it shows');
      const lines = token.text.split('\n').map((text, i) => ({ line: line + 1 + i, text }));
      blocks.push({ ...previous, expected: lines.filter(({ text }) => text.trim() !== '') });
    } else if (['sh', 'bash', 'shell'].includes(language)) {
      const commands = this.#commands(token.text, line + 1);
      if (commands.length === 0) this.fail(line, 'the block has no commands');
      if (flags.length === 0) blocks.push({ kind: 'commands', line, commands, expected: [] });
      else if (flags.join(' ') === 'hidden') {
        if (this.#steps.includes(section))
          this.fail(
            line,
            'a hidden setup belongs above the first step, or in a cause (`###`); to hide the commands of a step, write `sh solution`',
          );
        blocks.push({ kind: 'commands', line, commands, expected: [], hidden: 'setup' });
      } else if (flags.join(' ') === 'solution') {
        this.#requireStep(section, line, 'a solution');
        blocks.push({ kind: 'commands', line, commands, expected: [], hidden: 'solution' });
      } else if (flags.join(' ') === 'wrong') {
        this.#requireStep(section, line, 'a wrong repair');
        section.wrongRepairs.push({ kind: 'commands', line, commands, expected: [] });
      } else if (flags.join(' ') === 'mistake') this.#mistakes(section, commands.map(withComment), line);
      else if (flags.join(' ') === 'always') {
        if (section.until.length === 0)
          this.fail(line, 'an `sh always` block belongs below the `sh until` block');
        section.until.push(...commands.map((each): SourceLine => ({ ...withComment(each), isAlways: true })));
      } else if (!/^until(?: guarded)?(?: restarted)?$/.test(flags.join(' ')))
        this.fail(
          line,
          `unknown block \`${token.lang}\`; write \`sh\`, \`sh until\`, \`sh always\`, \`sh hidden\`, \`sh solution\`, \`sh wrong\` or \`sh mistake\``,
        );
      else {
        this.#requireStep(section, line, 'an `until` block');
        if (section.until.length > 0) this.fail(line, 'a step has only one `until` block; merge the two');
        section.mustSurviveRestart = flags.includes('restarted');
        section.isGuarded = flags.includes('guarded');
        section.until.push(...commands.map(withComment));
      }
    } else if (language === 'vary') this.#vary(token.text, line + 1);
    else if (language === 'view') this.#view(section, token.text.trim(), line);
    else if (language === 'subject') this.#subjects(section, token.text, line);
    else blocks.push({ kind: 'prose', line, prose: { kind: 'listing', text: token.text } });
  }

  /** Adds an `sh mistake` block. Its first line goes to the preceding wrong attempt, unless that has a mistake. */
  #mistakes(section: Draft, lines: readonly SourceLine[], line: number): void {
    this.#requireStep(section, line, 'a mistake');
    const silent = lines.find(({ comment }) => comment === undefined);
    if (silent) this.fail(silent.line, 'a mistake needs a sentence; write `CONDITION # Sentence.`');
    const attempt = section.wrongRepairs.pop();
    if (attempt) section.wrongRepairs.push({ mistakeLine: lines[0]?.line ?? line, ...attempt });
    section.mistakes.push(...lines);
  }

  #view(section: Draft, name: string, line: number): void {
    const view =
      viewNamed(name) ?? this.fail(line, `unknown view \`${name}\`; write one of: ${viewNames.join(', ')}`);
    this.#setPicture(section, { view, subjects: [] }, line);
  }

  #subjects(section: Draft, text: string, line: number): void {
    const subjects = text.split('\n').flatMap((each, i): DiagramSubject[] => {
      if (each.trim() === '') return [];
      const subject = parseSubject(each);
      return 'problem' in subject ? this.fail(line + 1 + i, subject.problem) : [subject];
    });
    const main = subjects[0] ?? this.fail(line, 'the block has no subject; write one such as `service web`');
    this.#setPicture(section, { view: viewOf(main), subjects }, line);
  }

  #setPicture(section: Draft, picture: Picture, line: number): void {
    if (section.picture !== undefined) this.fail(line, 'a step has only one `view` block or `subject` block');
    section.picture = picture;
  }

  #vary(text: string, firstLine: number): void {
    for (const [i, each] of text.split('\n').entries()) {
      if (each.trim() === '') continue;
      const line = firstLine + i;
      const [, name, values] = /^\s*(\w+):\s+(\S.*)$/.exec(each) ?? [];
      if (name === undefined || values === undefined)
        this.fail(line, 'a line of a `vary` block is a name and its values, such as `node: worker1 worker2`');
      if (this.#variables.some((other) => other.name === name))
        this.fail(line, `\`${name}\` already has values; choose another name`);
      this.#variables.push({ line, name, values: values.trim().split(/\s+/) });
    }
  }

  /** Splits text into complete commands, without blank lines and comments. */
  #commands(text: string, firstLine: number): SourceLine[] {
    const buffer = new LineBuffer();
    const commands: SourceLine[] = [];
    let line = firstLine;
    for (const [i, each] of text.split('\n').entries()) {
      if (buffer.text === '') line = firstLine + i;
      const command = buffer.add(each)?.trim();
      if (command && !command.startsWith('#')) commands.push({ line, text: currentScript(command) });
    }
    if (buffer.text !== '')
      this.fail(line, 'the command is incomplete; close its quote, here-document or loop');
    return commands;
  }

  #question(section: Draft, list: Tokens.List, line: number): void {
    this.#requireStep(section, line, 'a question');
    if (section.until.length > 0) this.fail(line, 'the choices must come before the `until` block');
    if (section.before.some(({ kind }) => kind === 'question'))
      this.fail(line, 'a step has only one list of choices');
    let itemLine = line;
    const choices = list.items.map(({ raw, text, task, checked }): Choice => {
      const at = itemLine;
      itemLine += lineBreaks(raw);
      if (checked)
        this.fail(at, 'do not mark a choice: the simulator decides which is right, so write `- [ ]`');
      const content = inlineOf(Lexer.lexInline(text.trim()));
      const command = content.pop();
      if (!task || command?.kind !== 'code' || content.length === 0)
        this.fail(
          at,
          'a choice is `- [ ] Answer.` followed by a command in backticks that succeeds if it is right',
        );
      return { content, condition: { line: at, text: command.text } };
    });
    section.before.push({ kind: 'question', line, choices });
  }

  #alert(section: Draft, { text }: Tokens.Blockquote, line: number): void {
    const prose = proseOf(Lexer.lex(text.replace(/^\[!\w+\]\s*/, '')));
    if (/^\[!TIP/i.test(text)) {
      this.#requireStep(section, line, 'a hint');
      section.hints.push(prose);
    } else if (this.#takeaway.length > 0) this.fail(line, 'a lesson has only one `[!IMPORTANT]` takeaway');
    else this.#takeaway = prose;
  }

  #requireStep(section: Draft, line: number, what: string): void {
    if (section === this.#intro) this.fail(line, `${what} belongs in a step; add a \`## Heading\` above it`);
  }
}

/** Whether a block contains the opening fence of the next block, which means that its own closing fence is missing. */
function hasOpeningFence({ raw, text }: Tokens.Code): boolean {
  return /^\s*```[^`]/.test(raw) && /^```\w/m.test(text);
}

/** Separates the comment at the end of a command. A `#` inside quotes does not start a comment. */
function withComment({ line, text }: SourceLine): SourceLine {
  for (const { index, 0: mark } of text.matchAll(/[ \t]+# +(?=.+$)/g)) {
    const command = text.slice(0, index);
    if (!isUnfinished(command)) return { line, text: command, comment: text.slice(index + mark.length) };
  }
  return { line, text };
}

function openBlocksOf({ before, until, after }: Draft): Block[] {
  return until.length === 0 ? before : after;
}

function blocksIn({ before, after }: Draft): Block[] {
  return [...before, ...after];
}

function isSetup(block: Block): block is CommandBlock & { readonly hidden: 'setup' } {
  return block.kind === 'commands' && block.hidden === 'setup';
}

function isSolution(block: Block): boolean {
  return block.kind === 'commands' && block.hidden === 'solution';
}

/** Without an `until` block, what follows the last command or question is shown once the section has ended. */
function sectionOf(section: Draft, picture: Picture): Section {
  const { picture: _picture, subsections: _subsections, ...fields } = section;
  const { before, until } = section;
  const blocks = blocksIn(section);
  const last = before.findLastIndex(({ kind }) => kind === 'commands' || kind === 'question') + 1;
  const end = until.length > 0 || last === 0 ? before.length : last;
  const shown = (part: readonly Block[]): Block[] => part.filter((block) => !isSolution(block));
  return {
    ...fields,
    ...picture,
    before: [...shown(blocks.slice(0, end)), ...blocks.filter(isSolution)],
    after: shown(blocks.slice(end)),
  };
}

/** Builds a cause. Its text is shown only at the end. A proof above its solution runs against the broken swarm. */
function causeOf(section: Draft, picture: Picture): Cause {
  const blocks = blocksIn(section);
  const solutionAt = blocks.findLastIndex(isSolution);
  const before = blocks.filter((block, i) => isSolution(block) || (block.kind === 'proof' && i < solutionAt));
  const after = blocks.filter((block) => !before.includes(block) && !isSetup(block));
  return { ...sectionOf(section, picture), setup: blocks.filter(isSetup), before, after };
}

// A parsed lesson. It is plain data, so that a worker can send it to a page. docs/reference/lessons.md
// describes the file format. Line numbers start at 1.
//
// A lesson has an introduction and steps. A step has text and suggested commands (`before`), a goal (`until`)
// and a result (`after`). A what-if branch is an alternative to a step. In an exercise, a hidden setup breaks
// the swarm, and the learner repairs it. The checker is the tool that plays a lesson to test it.

import type { Language } from '../../lab/base/language.ts';
import type { DiagramSubject } from '../../lab/observe/view-model/subject.ts';
import type { ViewName } from '../../lab/observe/view-model/view-names.ts';

export type { Language };

/** Inline text. There is no node for HTML: tags in a lesson are text. */
export type Inline =
  | { readonly kind: 'text' | 'code'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis'; readonly content: readonly Inline[] }
  /** `href` is relative, or an http or https URL. */
  | { readonly kind: 'link'; readonly href: string; readonly content: readonly Inline[] };

export type Prose =
  | { readonly kind: 'paragraph'; readonly content: readonly Inline[] }
  | { readonly kind: 'list'; readonly isOrdered: boolean; readonly items: readonly (readonly Prose[])[] }
  | { readonly kind: 'quote'; readonly content: readonly Prose[] }
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly (readonly Inline[])[])[] }
  /** A code block that is only shown, such as YAML. */
  | { readonly kind: 'listing'; readonly text: string };

/** A command, which may span lines, or a line of expected output. */
export interface SourceLine {
  readonly line: number;
  readonly text: string;
  /** The comment at the end of a goal's line, which the learner reads in its place. */
  readonly comment?: string;
  /** A line of an `sh always` block: a condition about the step's past, which stays false once it is false. */
  readonly isAlways?: true;
}

export interface CommandBlock {
  readonly kind: 'commands';
  readonly line: number;
  readonly commands: readonly SourceLine[];
  /** The `text` block below it: lines of its output, in which `...` matches anything. */
  readonly expected: readonly SourceLine[];
  /** A hidden setup is never shown. A solution is shown on request, or when its step has ended. */
  readonly hidden?: 'setup' | 'solution';
}

/** Commands in a comment, which verify a claim of the text. Only the checker runs them. */
export interface ProofBlock {
  readonly kind: 'proof';
  readonly line: number;
  readonly commands: readonly SourceLine[];
}

export interface Choice {
  readonly content: readonly Inline[];
  /** The choice is right if this command succeeds when the step ends. */
  readonly condition: SourceLine;
}

export interface Question {
  readonly kind: 'question';
  readonly line: number;
  readonly choices: readonly Choice[];
}

interface ProseBlock {
  readonly kind: 'prose';
  readonly line: number;
  readonly prose: Prose;
}

export type Block = ProseBlock | CommandBlock | ProofBlock | Question;

/** A step or a what-if branch. */
export interface Section {
  readonly line: number;
  readonly title: readonly Inline[];
  /** What the playground shows during the section. */
  readonly view: ViewName;
  /** The main subject, then the subjects drawn beside it. If empty, `view` selects the scene. */
  readonly subjects: readonly DiagramSubject[];
  /** Shown from the start. */
  readonly before: readonly Block[];
  /** The section ends when all of these succeed. Without any, it ends when its commands have run. */
  readonly until: readonly SourceLine[];
  /** `sh until restarted`: the goal must be reached again after every task has been killed. */
  readonly mustSurviveRestart: boolean;
  /** `sh until guarded`: as in the repair of an exercise, the goal must last and no damage is allowed. */
  readonly isGuarded: boolean;
  /** Shown when the section has ended. Its commands run automatically. */
  readonly after: readonly Block[];
  readonly hints: readonly (readonly Prose[])[];
  /** Commands that must not reach the goal. Only the checker runs them. */
  readonly wrongRepairs: readonly WrongAttempt[];
  /** Conditions that show a likely mistake, each with a sentence as its comment. The first that holds is printed. */
  readonly mistakes: readonly SourceLine[];
}

export interface WrongAttempt extends CommandBlock {
  /** The line of the mistake that this attempt must trigger. Absent if no `sh mistake` block follows the attempt. */
  readonly mistakeLine?: number;
}

/** One of the faults that an exercise can have. Its other parts are added to those of the first step. */
export interface Cause extends Section {
  readonly setup: readonly CommandBlock[];
}

/** A line of a `vary` block. One of the values replaces each `{{name}}`. */
export interface Variable {
  readonly line: number;
  readonly name: string;
  readonly values: readonly string[];
}

export interface Step extends Section {
  /** The possible causes of an exercise, of which the seed picks one. Only the first step has any. */
  readonly causes: readonly Cause[];
  /** Alternative branches, each of which starts from the same state as this step. */
  readonly whatIfs: readonly Section[];
}

export interface Lesson {
  readonly title: string;
  /** `zh` if the title or the introduction has Chinese characters. */
  readonly language: Language;
  /** The introduction and the setup commands. */
  readonly intro: readonly Block[];
  readonly steps: readonly Step[];
  readonly variables: readonly Variable[];
  /** The closing sentence; empty if there is none. */
  readonly takeaway: readonly Prose[];
  /** Whether the word "Raft" occurs in the file. If not, the playground hides terms, votes and logs. */
  readonly showsRaft: boolean;
}

/** A step, or one of its what-if branches. Both indexes start at 0. */
export interface Position {
  readonly step: number;
  readonly whatIf?: number;
}

export function sectionAt({ steps }: Lesson, { step, whatIf }: Position): Section | undefined {
  return whatIf === undefined ? steps[step] : steps[step]?.whatIfs[whatIf];
}

export function whatIfsOf({ steps }: Lesson): { readonly position: Position; readonly section: Section }[] {
  return steps.flatMap(({ whatIfs }, step) =>
    whatIfs.map((section, whatIf) => ({ position: { step, whatIf }, section })),
  );
}

export function commandBlocks(blocks: readonly Block[]): CommandBlock[] {
  return blocks.filter((block) => block.kind === 'commands');
}

/** The suggested commands of a section, and then those of its solution. */
export function linesOf({ before }: Pick<Section, 'before'>): SourceLine[] {
  return commandBlocks(before).flatMap(({ commands }) => commands);
}

/** Whether the lesson has a hidden setup. Its first step is then the repair of a fault. */
export function isExercise({ intro, steps }: Lesson): boolean {
  return commandBlocks(intro).some(({ hidden }) => hidden) || steps.some(({ causes }) => causes.length > 0);
}

export function solutionOf({ before }: Section): CommandBlock[] {
  return commandBlocks(before).filter(({ hidden }) => hidden === 'solution');
}

/** All inline nodes of paragraphs, lists and quotes, including the nodes nested in emphasis and links. */
export function inlinesIn(prose: readonly Prose[]): Inline[] {
  const flat = (inline: Inline): Inline[] => [
    inline,
    ...('content' in inline ? inline.content.flatMap(flat) : []),
  ];
  return prose.flatMap((each) => {
    if (each.kind === 'paragraph') return each.content.flatMap(flat);
    if (each.kind === 'quote') return inlinesIn(each.content);
    return each.kind === 'list' ? inlinesIn(each.items.flat()) : [];
  });
}

export function isExplanation(command: string): boolean {
  return /^lab (?:explain|why-not) /.test(command);
}

/** The `lab explain` or `lab why-not` command that a hint names. */
export function explainCommandIn(hint: readonly Prose[]): string | undefined {
  const code = inlinesIn(hint).flatMap((inline) => (inline.kind === 'code' ? [inline.text] : []));
  return code.find(isExplanation);
}

/** Whether a setup command defines a function, which only serves the lesson's conditions. */
export function isFunction(command: string): boolean {
  return /^\w+\(\) *\{/.test(command);
}

export function questionOf({ before }: Section): Question | undefined {
  return before.find((block) => block.kind === 'question');
}

export function plainText(content: readonly Inline[]): string {
  return content.map((inline) => ('text' in inline ? inline.text : plainText(inline.content))).join('');
}

/** Whether a line of output matches a line of a `text` block. The amount of white space does not matter. */
export function matchesOutput(expected: string, line: string): boolean {
  const squeezed = (text: string): string => text.trim().replace(/\s+/g, ' ');
  const text = squeezed(line);
  let from = 0;
  for (const part of expected.split('...').map(squeezed)) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return true;
}

/** Text in backticks becomes code. */
export function withCode(comment: string): readonly Inline[] {
  return comment
    .split('`')
    .flatMap((text, i) => (text === '' ? [] : { kind: i % 2 === 0 ? 'text' : 'code', text }));
}

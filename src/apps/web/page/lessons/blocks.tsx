// The blocks of a step: text, commands with their output, and the question.

import type { JSX } from 'preact';
import {
  type Block,
  type CommandBlock,
  commandBlocks,
  type Question,
  type Section,
  type SourceLine,
  solutionOf,
} from '../../../../tools/lessons/lesson.ts';
import type { LessonView } from '../../protocol.ts';
import { excerptOf } from './excerpt.ts';
import { Code, InlineText, ProseText } from './prose.tsx';
import { act } from './state.ts';
import { awaitsPrediction } from './test-state.ts';
import { words } from './words.ts';

export interface StepProps {
  readonly view: LessonView;
  readonly section: Section;
}

/** The first block of suggested commands that has not run completely. */
export function nextBlockOf({ view: { state }, section }: StepProps): CommandBlock | undefined {
  if (state.phase !== 'working') return undefined;
  const offered = commandBlocks(section.before).filter(({ hidden }) => !hidden || state.showsSolution);
  return offered.flatMap((block) => block.commands.map(() => block))[state.commandsRun];
}

export function outputOf({ view, section }: StepProps, block: CommandBlock): string {
  return view.outputs[commandBlocks([...section.before, ...section.after]).indexOf(block)] ?? '';
}

export function Blocks({ blocks, ...step }: StepProps & { readonly blocks: readonly Block[] }): JSX.Element {
  const { view } = step;
  const runnable = view.isDriving || view.isBusy || awaitsPrediction.value ? undefined : nextBlockOf(step);
  return (
    <>
      {blocks.map((block, i) => {
        if (block.kind === 'prose') return <ProseText key={i} content={[block.prose]} />;
        if (block.kind === 'question') return <Choices key={i} question={block} view={view} />;
        if (block.kind === 'proof' || block.hidden) return null;
        const output = outputOf(step, block);
        return <Commands key={i} block={block} output={output} isRunnable={block === runnable} />;
      })}
    </>
  );
}

/** The hidden solution, once the learner has asked for it or has ended the step. */
export function Solution(step: StepProps): JSX.Element | null {
  const { view, section } = step;
  const blocks = solutionOf(section);
  if (blocks.length === 0) return null;
  const runnable = view.isDriving || view.isBusy ? undefined : nextBlockOf(step);
  return (
    <div class="part solution">
      <h3 class="label">{words.value.solution}</h3>
      {blocks.map((block) => (
        <Commands key={block.line} block={block} output="" isRunnable={block === runnable} />
      ))}
    </div>
  );
}

interface CommandsProps {
  readonly block: CommandBlock;
  readonly output: string;
  readonly isRunnable: boolean;
}

function Commands({ block, output, isRunnable }: CommandsProps): JSX.Element {
  const w = words.value;
  const commands = block.commands.map(({ line, text }) => <Code key={line} text={text} />);
  return (
    <div class="commands">
      {isRunnable ? (
        <button type="button" class="typed" onClick={() => act({ do: 'run' })}>
          {commands}
          <span class="run">{w.run}</span>
        </button>
      ) : (
        <div class="typed">{commands}</div>
      )}
      <Output text={output} expected={block.expected} />
    </div>
  );
}

interface OutputProps {
  readonly text: string;
  readonly expected: readonly SourceLine[];
}

export function Output({ text, expected }: OutputProps): JSX.Element {
  const { lines, tables, full } = excerptOf(text, expected);
  return (
    <>
      {lines.map((line, i) => (
        <samp key={i} class={line.isExpected ? 'expected' : ''}>
          {line.text}
        </samp>
      ))}
      {tables !== undefined && <Scrollable text={tables} />}
      {full !== undefined && (
        <details>
          <summary>{words.value.output}</summary>
          <Scrollable text={full} />
        </details>
      )}
    </>
  );
}

function Scrollable({ text }: { readonly text: string }): JSX.Element {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user has to be able to scroll it
  return <pre tabIndex={0}>{text}</pre>;
}

/** With these keys and Enter, a question needs no pointer either. */
function moveFocus(event: KeyboardEvent): void {
  const { key, target } = event;
  if (!(target instanceof Element) || (key !== 'ArrowDown' && key !== 'ArrowUp')) return;
  const other = key === 'ArrowDown' ? target.nextElementSibling : target.previousElementSibling;
  if (!(other instanceof HTMLButtonElement)) return;
  event.preventDefault();
  other.focus();
}

function Choices({
  question,
  view,
}: {
  readonly question: Question;
  readonly view: LessonView;
}): JSX.Element {
  const w = words.value;
  const { answer, phase } = view.state;
  const grade = phase === 'differs' ? undefined : view.state.grade;
  const isOpen = view.isTest ? awaitsPrediction.value : view.isQuestionOpen;
  return (
    <fieldset class="choices" onKeyDown={moveFocus}>
      <legend class="label">{w.predict}</legend>
      {awaitsPrediction.value && <p class="note">{w.predictFirst}</p>}
      {question.choices.map(({ content }, choice) => {
        const isRight = grade?.right.includes(choice) === true;
        return (
          <button
            key={choice}
            type="button"
            class={isRight ? 'right' : grade !== undefined && choice === answer ? 'wrong' : ''}
            aria-pressed={choice === answer}
            aria-disabled={!isOpen}
            onClick={() => isOpen && act({ do: 'answer', choice })}
          >
            <span>
              <InlineText content={content} />
              {isRight && <b> ✓ {w.rightChoice}</b>}
              {!isRight && grade !== undefined && choice === answer && <b> ✗ {w.yourChoice}</b>}
            </span>
          </button>
        );
      })}
    </fieldset>
  );
}

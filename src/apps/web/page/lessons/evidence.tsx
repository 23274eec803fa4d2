// The end of a lesson step: the text that explains its result, and the command output and events that support it.

import type { JSX } from 'preact';
import { type CommandBlock, commandBlocks } from '../../../../tools/lessons/lesson.ts';
import { type Moment, momentsIn } from '../../../../tools/lessons/moments.ts';
import { seek } from '../state/seek.ts';
import { end, now } from '../state/world.ts';
import { moment } from '../timeline/format-time.ts';
import { Blocks, outputOf, type StepProps } from './blocks.tsx';
import { EntrySteps } from './entry-steps.tsx';
import { words } from './words.ts';

/** Events are always in a collapsed section. So is the output of commands, if the step has a graded question. */
export function Reason(step: StepProps): JSX.Element {
  const w = words.value;
  const { grade } = step.view.state;
  const { after } = step.section;
  const momentsOf = (block: CommandBlock): Moment[] => momentsIn(outputOf(step, block));
  const moments = grade?.moments ?? commandBlocks(after).flatMap(momentsOf);
  const outputs = commandBlocks(after).filter((block) => momentsOf(block).length === 0);
  const folded = grade === undefined ? [] : outputs;
  return (
    <>
      <EntrySteps {...step} />
      <div class="part reason">
        <Blocks {...step} blocks={after.filter(({ kind }) => kind === 'prose')} />
      </div>
      {grade === undefined && <Blocks {...step} blocks={outputs} />}
      {moments.length + folded.length > 0 && (
        <details class="evidence part">
          <summary>{w.evidence}</summary>
          {moments.length > 0 && <Moments moments={moments} />}
          <Blocks {...step} blocks={folded} />
        </details>
      )}
      {grade !== undefined && now.value < Math.min(grade.at, end.value) && (
        <button type="button" class="button second" onClick={() => seek(grade.at)}>
          {w.showOutcome}
        </button>
      )}
    </>
  );
}

/** What `lab explain` appends to an event: the kind of cause, such as `[fault]`, and the ID of a rule. */
const tags = / ?\[[\p{L}\d ,-]+\]/gu;

/** A list of events, each with a button that moves the timeline to its time. */
function Moments({ moments }: { readonly moments: readonly Moment[] }): JSX.Element {
  const w = words.value;
  return (
    <ol class="story fine">
      {moments.map(({ at, text }, i) => (
        <li key={i} class={at === now.value ? 'now' : ''}>
          <button type="button" class="when" aria-label={w.showMoment(moment(at))} onClick={() => seek(at)}>
            <time>{moment(at)}</time>
          </button>
          <span>{text.replace(tags, '')}</span>
        </li>
      ))}
    </ol>
  );
}

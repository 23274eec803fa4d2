// The components that show the outcome of a lesson's step: its goal, what the goal still needs, the grade, the
// trade-offs of a repair, and the end of the lesson.

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Position, questionOf, whatIfsOf } from '../../../../tools/lessons/lesson.ts';
import { pace, part } from '../state/preferences.ts';
import { seek } from '../state/seek.ts';
import { showsEverything } from '../state/subject.ts';
import { tell } from '../state/worker-link.ts';
import { end } from '../state/world.ts';
import { focusTerminal } from '../terminal/input.ts';
import { Output, type StepProps } from './blocks.tsx';
import { InlineText, ProseText } from './prose.tsx';
import { openNextVariant, replay } from './state.ts';
import { words } from './words.ts';

export function Checklist({ view: { checklist } }: StepProps): JSX.Element | null {
  const w = words.value;
  if (checklist === undefined) return null;
  return (
    <div class="box goal">
      <b>{w.goal}</b>
      <ul>
        {checklist.map(({ text, isMet }, i) => (
          <li key={i} class={isMet ? 'met' : ''}>
            <i role="img" aria-label={isMet ? w.met : w.notMet} />
            <span>
              <InlineText content={text} />
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

export function TradeOffs({ view: { tradeOffs } }: StepProps): JSX.Element | null {
  if (tradeOffs.length === 0) return null;
  return (
    <div class="box trade-off">
      <b>{words.value.tradeOff}</b>
      {tradeOffs.map((sentence, i) => (
        <p key={i}>
          <InlineText content={sentence} />
        </p>
      ))}
    </div>
  );
}

/** A secondary button, because a restart discards the learner's work, and commands can still finish the step. */
function RestartButton({
  label,
  position,
}: {
  readonly label: string;
  readonly position: Position;
}): JSX.Element {
  return (
    <button type="button" class="button second" onClick={() => replay({ kind: 'go-to-step', position })}>
      {label}
    </button>
  );
}

export function Missing({ view: { unmet, isDriving, isRepair, state } }: StepProps): JSX.Element | null {
  const w = words.value;
  if (unmet === undefined) return null;
  const { expected, found, isInvalid, reason, deadEnd } = unmet;
  return (
    <div class="box unmet">
      <b>{isRepair ? w.notRepaired : w.notDone}</b>
      <dl>
        <dt>{w.expected}</dt>
        <dd>
          <InlineText content={expected} />
        </dd>
        <dt>{w.found}</dt>
        <dd class={found.kind === 'output' ? 'commands' : ''}>
          {found.kind === 'output' ? <Output text={found.text} expected={[]} /> : found.text}
        </dd>
        {reason !== undefined && (
          <>
            <dt>{w.reason}</dt>
            <dd>
              <InlineText content={reason} />
            </dd>
          </>
        )}
      </dl>
      {isInvalid && <p>{w.invalid}</p>}
      {!isDriving && !deadEnd && !isRepair && <RestartButton label={w.restart} position={state.position} />}
    </div>
  );
}

/** Explains why the prediction is not graded. */
export function Differences({ view: { differences = [], state } }: StepProps): JSX.Element {
  const w = words.value;
  return (
    <div class="box differs">
      <b>{w.differs}</b>
      <p>{w.differsMore}</p>
      <ul class="items">
        {differences.map((sentence, i) => (
          <li key={i}>
            <InlineText content={sentence} />
          </li>
        ))}
      </ul>
      <RestartButton label={w.repeatExperiment} position={state.position} />
    </div>
  );
}

/** Shows that the step is done, or how the prediction was graded. */
export function Verdict({ view: { state, isRepair }, section }: StepProps): JSX.Element {
  const w = words.value;
  const { grade, answer } = state;
  if (grade === undefined) return <p class="done">✓ {isRepair ? w.repaired : w.stepDone}</p>;
  const right = grade.isCorrect === true && typeof answer === 'number' ? answer : grade.right[0];
  const content = right === undefined ? undefined : questionOf(section)?.choices[right]?.content;
  if (content === undefined) return <p class="box">{w.noOutcome}</p>;
  return (
    <div class={`box grade ${grade.isCorrect === false ? 'wrong' : ''}`}>
      {grade.isCorrect !== undefined && <b>{grade.isCorrect ? w.correct : w.incorrect}</b>}
      <p>
        <span class="note">{w.outcome}</span> <InlineText content={content} />
      </p>
    </div>
  );
}

function playFreely(): void {
  showsEverything.value = true;
  seek(end.value);
  tell({ kind: 'speed', speed: pace.value });
  goToTerminal();
}

export function goToTerminal(): void {
  part.value = 'terminal';
  focusTerminal();
}

/** The takeaway, the what-if branches and free play. */
export function Ending({ view: { lesson, state, seed, hasVariants } }: Pick<StepProps, 'view'>): JSX.Element {
  const w = words.value;
  const [isFree, setIsFree] = useState(false);
  const start = (): void => {
    setIsFree(true);
    playFreely();
  };
  return (
    <>
      {state.position.whatIf === undefined && lesson.takeaway.length > 0 && (
        <div class="box takeaway">
          <b>{w.takeaway}</b>
          <ProseText content={lesson.takeaway} />
        </div>
      )}
      <div class="what-ifs">
        <h3 class="label">{w.tryMore}</h3>
        {hasVariants && (
          <button type="button" onClick={() => openNextVariant(seed)}>
            {w.anotherVariant}
          </button>
        )}
        {whatIfsOf(lesson).map(({ position, section }) => (
          <button key={section.line} type="button" onClick={() => replay({ kind: 'go-to-step', position })}>
            <InlineText content={section.title} />
          </button>
        ))}
        <button type="button" class={isFree ? 'started' : ''} onClick={start}>
          {w.freePlay} <span class="soft">{isFree ? w.freePlayStarted : w.freePlayMore}</span>
        </button>
      </div>
    </>
  );
}

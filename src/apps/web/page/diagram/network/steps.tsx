// The steps of a request: a button for each, and what happens in the chosen one.

import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { RequestTrace } from '../../../../../lab/observe/view-model/network/network-view.ts';
import { requestChoice } from '../../state/network.ts';
import { SentenceText } from '../../texts/sentence.tsx';
import { texts } from '../../texts/texts.ts';

interface StepsProps {
  readonly request: RequestTrace;
  readonly current: number;
}

export function Steps({ request: { id, steps }, current }: StepsProps): JSX.Element {
  const t = texts.value.network;
  const list = useRef<HTMLOListElement>(null);
  const step = steps[current];
  const turnTo = (index: number) => {
    if (steps[index] !== undefined) requestChoice.value = { id, step: index };
  };
  useLayoutEffect(() => {
    const chosen = list.current?.children[current];
    if (list.current !== null && chosen instanceof HTMLElement)
      list.current.scrollTop = chosen.offsetTop - (list.current.clientHeight - chosen.offsetHeight) / 2;
  }, [id, current]);
  // A disabled button would lose the focus.
  const turn = (by: -1 | 1, label: string, sign: string) => (
    <button
      type="button"
      class={`button ${by < 0 ? 'second' : ''}`}
      aria-label={label}
      aria-disabled={steps[current + by] === undefined}
      onClick={() => turnTo(current + by)}
    >
      {sign}
    </button>
  );
  return (
    <div class="net-steps">
      <div class="net-turn">
        {turn(-1, t.previous, '←')}
        {turn(1, t.next, '→')}
        <h2 class={step?.kind === 'failure' ? 'alarm' : ''}>
          {step && t.stepNames[step.kind]} <span>{t.stepOf(current + 1, steps.length)}</span>
        </h2>
      </div>
      <div class="net-step" role="status">
        <p>{step && <SentenceText sentence={t.step(step)} />}</p>
      </div>
      <ol ref={list} aria-label={t.steps}>
        {steps.map(({ kind }, i) => (
          <li key={i}>
            <button
              type="button"
              class={kind === 'failure' ? 'alarm' : ''}
              aria-current={i === current ? 'step' : undefined}
              onClick={() => turnTo(i)}
            >
              {kind === 'failure' ? '✕' : i + 1} {t.stepNames[kind]}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}

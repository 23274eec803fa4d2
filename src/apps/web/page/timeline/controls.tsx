// The controls for play, pause, steps and speed.

import type { JSX } from 'preact';
import { slowSpeed } from '../diagram/motion.ts';
import { menuOpener } from '../panels/menu.tsx';
import {
  chooseSlowElections,
  pace,
  phone,
  prefersReducedMotion,
  slowElections,
} from '../state/preferences.ts';
import { tell } from '../state/worker-link.ts';
import { behind, beside, end, now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { digitsAt, moment } from './format-time.ts';

const paces: readonly number[] = [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 10, 60, 600];

export function playOrPause(): void {
  if (speed.value > 0) tell({ kind: 'speed', speed: 0 });
  // With reduced motion, time jumps from one timeline entry to the next.
  else if (prefersReducedMotion.value) tell({ kind: 'step', by: 'timelineEvent' });
  else tell({ kind: 'speed', speed: pace.value });
}

export function choosePace(to: number): void {
  pace.value = to;
  tell({ kind: 'speed', speed: to });
}

export function changePace(by: 1 | -1): void {
  const next = paces[paces.indexOf(pace.value) + by];
  if (next !== undefined) choosePace(next);
}

function toggleSlowElections(): void {
  chooseSlowElections(!slowElections.value);
  tell({ kind: 'slow-elections', on: slowElections.value });
}

/** The label beside the clock. */
function state(): string {
  const t = texts.value;
  if (beside.value !== undefined) return t.inBoth;
  if (speed.value === 0) return now.value < end.value ? t.past(end.value - now.value) : t.isPaused;
  if (speed.value < pace.value && speed.value < slowSpeed) return t.slowMotion;
  if (now.value < end.value) return t.replays;
  return behind.value ? t.isBehind : t.live;
}

const icons = {
  pause: 'M4 3h3v10H4zM9 3h3v10H9z',
  play: 'M5 3.2v9.6L13 8z',
  'event-back': 'M13 4v8L7 8zM3.5 4h2v8h-2z',
  event: 'M3 4v8l6-4zM10.5 4h2v8h-2z',
  timelineEvent: 'M2 4v8l5-4zM7.5 4v8l5-4zM13 4h1.6v8H13z',
};

interface IconButtonProps {
  readonly icon: keyof typeof icons;
  readonly label: string;
  readonly act: () => void;
  readonly large?: boolean;
}

function IconButton({ icon, label, act, large = false }: IconButtonProps): JSX.Element {
  return (
    <button type="button" class={large ? 'go' : 'step'} aria-label={label} title={label} onClick={act}>
      <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
        <path d={icons[icon]} />
      </svg>
    </button>
  );
}

/** The speed and its menu. On a phone the menu also holds the steps, for lack of room. */
function Speed(): JSX.Element {
  const t = texts.value;
  const shown = speed.value > 0 ? speed.value : pace.value;
  const steps = phone.value ? stepsOf() : [];
  const choices = () => [
    ...steps.map(({ label, act }) => ({ what: label, choose: act })),
    ...paces.map((each) => ({ what: `${each}×`, choose: () => choosePace(each) })).reverse(),
    { what: `${slowElections.value ? '✓ ' : ''}${t.slowElections}`, choose: toggleSlowElections },
  ];
  return (
    <button
      type="button"
      class="speed"
      {...menuOpener(t.speed, choices)}
      aria-label={`${t.speed}: ${shown}×`}
    >
      {shown}×
    </button>
  );
}

function stepsOf(): readonly IconButtonProps[] {
  const t = texts.value;
  const steps = [
    { by: 'event-back', label: t.eventBack },
    { by: 'event', label: t.eventOn },
    { by: 'timelineEvent', label: t.untilEvent },
  ] as const;
  return steps.map(({ by, label }) => ({ icon: by, label, act: () => tell({ kind: 'step', by }) }));
}

export function Play(): JSX.Element {
  const t = texts.value;
  const runs = speed.value > 0;
  const go = (
    <IconButton icon={runs ? 'pause' : 'play'} label={runs ? t.pause : t.play} act={playOrPause} large />
  );
  if (phone.value) {
    return (
      <>
        {go}
        <Speed />
      </>
    );
  }
  return (
    <div class="player">
      <div class="play">
        {go}
        {stepsOf().map((step) => (
          <IconButton key={step.icon} {...step} />
        ))}
        <Speed />
      </div>
      <p class="clock">
        <b>{moment(now.value, digitsAt(speed.value > 0 ? speed.value : pace.value))}</b> {state()}
      </p>
    </div>
  );
}

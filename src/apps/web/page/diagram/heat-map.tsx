// A heat map for thousands of machines, in groups that can be opened. Darker cells have more tasks;
// crossed-out ones are down.

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { MachineViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { theme } from '../state/preferences.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { Plates } from './tiles.tsx';

const perGroup = 100;
const perRow = 10;
/** The size in pixels of a cell with its gap, and of a group. */
const cell = 8;
const size = perRow * cell;

interface Group {
  readonly name: string;
  /** Its name without the prefix that all its machines share. */
  readonly short: string;
  readonly from: number;
  readonly count: number;
}

/** Groups of a hundred consecutive machines, named after the first and the last. */
const groups = computed<readonly Group[]>(() => {
  const all = machines.value;
  return Array.from({ length: Math.ceil(all.length / perGroup) }, (_, i) => {
    const from = i * perGroup;
    const last = Math.min(all.length, from + perGroup) - 1;
    const [first = '', end = ''] = [all[from]?.name, all[last]?.name];
    const isAlike = first.replace(/\d+$/, '') === end.replace(/\d+$/, '');
    const number = (name: string) => /\d+$/.exec(name)?.[0] ?? name;
    const name = `${first}–${isAlike ? number(end) : end}`;
    return {
      name,
      short: isAlike ? `${number(first)}–${number(end)}` : `${first} …`,
      from,
      count: last - from + 1,
    };
  });
});

const entered = signal<Group | undefined>(undefined);

/** The shade for a number of tasks, from 0 to 5. */
function shadeOf(tasks: number): number {
  return tasks === 0 ? 0 : Math.min(5, Math.ceil(tasks / 2));
}

export function Heat(): JSX.Element {
  const t = texts.value;
  const group = entered.value;
  const all = machines.value;
  if (group === undefined) {
    return (
      <>
        <Key />
        <section class="heat-map" aria-label={t.machines}>
          {groups.value.map((each) => (
            <Rack key={each.name} group={each} />
          ))}
        </section>
      </>
    );
  }
  return (
    <>
      <p class="row">
        <button
          type="button"
          class="button second"
          onClick={() => {
            entered.value = undefined;
          }}
        >
          ← {t.allMachines}
        </button>
        <b>{group.name}</b>
      </p>
      <Plates machines={all.slice(group.from, group.from + group.count)} />
    </>
  );
}

function Key(): JSX.Element {
  const t = texts.value;
  const down = machines.value.filter(({ truth }) => truth !== 'on').length;
  const words = [t.none, '1–2', '3–4', '5–6', '7–8', t.orMore(9)];
  return (
    <p class="key">
      <span>{t.tasksOnMachine}</span>
      {words.map((word, i) => (
        <span key={word}>
          <i style={{ background: `var(--h${i})` }} />
          {word}
        </span>
      ))}
      <span>
        <i class="is-down" />
        {t.down(down)}
      </span>
    </p>
  );
}

/** A group of machines on a canvas, repainted only when one of them has changed. */
function Rack({ group }: { readonly group: Group }): JSX.Element {
  const t = texts.value;
  const canvas = useRef<HTMLCanvasElement>(null);
  const painted = useRef<readonly MachineViewModel[]>([]);
  const colours = theme.value;
  const shown = machines.value.slice(group.from, group.from + group.count);
  const lost = shown.filter(({ truth }) => truth !== 'on').length;
  const tasks = shown.reduce((sum, machine) => sum + machine.tasks.length, 0);
  useLayoutEffect(() => {
    painted.current = [];
  }, [colours]);
  useLayoutEffect(() => {
    const before = painted.current;
    if (
      canvas.current === null ||
      (before.length === shown.length && shown.every((each, i) => each === before[i]))
    )
      return;
    painted.current = shown;
    paint(canvas.current, shown);
  });
  return (
    <button
      type="button"
      class={`rack ${lost === group.count ? 'lost' : ''}`}
      onClick={() => {
        entered.value = group;
      }}
    >
      <span title={group.name}>{group.short}</span>
      <span class="unseen">{`${group.name}: ${t.tasksOf('', tasks)}, ${t.down(lost)}`}</span>
      <canvas ref={canvas} width={size * 2} height={size * 2} />
    </button>
  );
}

function paint(canvas: HTMLCanvasElement, shown: readonly MachineViewModel[]): void {
  const context = canvas.getContext('2d');
  if (context === null) return;
  const style = getComputedStyle(canvas);
  const shades = [0, 1, 2, 3, 4, 5].map((i) => style.getPropertyValue(`--h${i}`));
  const bad = style.getPropertyValue('--bad');
  context.setTransform(2, 0, 0, 2, 0, 0);
  context.clearRect(0, 0, size, size);
  shown.forEach(({ truth, tasks }, i) => {
    const [x, y] = [(i % perRow) * cell, Math.floor(i / perRow) * cell];
    if (truth === 'on') {
      context.fillStyle = shades[shadeOf(tasks.length)] ?? '';
      context.fillRect(x, y, cell - 1, cell - 1);
    } else {
      context.strokeStyle = bad;
      context.strokeRect(x + 0.5, y + 0.5, cell - 2, cell - 2);
      context.beginPath();
      context.moveTo(x + 1, y + cell - 2);
      context.lineTo(x + cell - 2, y + 1);
      context.stroke();
    }
  });
}

// Many machines: a small tile each, with a letter for each task.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { MachineViewModel, TaskViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { machineOpener } from '../panels/machine-menu.ts';
import { BranchBeside } from '../state/explanation.ts';
import { namedClass } from '../state/lesson.ts';
import { texts } from '../texts/texts.ts';
import { lookOf, serviceMarks } from './service-colours.ts';
import { reportedOf } from './task-card.tsx';

/** Up to this many tiles grow with the stage. */
const maxLargePlates = 35;

interface PlatesProps {
  readonly machines: readonly MachineViewModel[];
  /** In a comparison: whether a machine is the same in both branches. Its pane then names the region. */
  readonly isSame?: (machine: MachineViewModel) => boolean;
}

export function Plates({ machines, isSame }: PlatesProps): JSX.Element {
  return (
    <section
      class={`nodes plates ${machines.length <= maxLargePlates ? 'large' : ''}`}
      aria-label={isSame === undefined ? texts.value.machines : undefined}
    >
      {machines.map((machine) => (
        <Plate key={machine.name} machine={machine} isSame={isSame?.(machine) === true} />
      ))}
    </section>
  );
}

function Plate({
  machine: { name, truth, leads, tasks },
  isSame,
}: {
  readonly machine: MachineViewModel;
  readonly isSame: boolean;
}): JSX.Element {
  const t = texts.value;
  const opener = machineOpener(name, useContext(BranchBeside));
  const word = truth === 'on' ? '' : `, ${t.truths[truth]}`;
  return (
    <button
      type="button"
      class={`mini ${truth === 'on' ? '' : 'off'} ${isSame ? 'same' : ''} ${namedClass(name)}`}
      data-machine={name}
      {...opener}
    >
      <span class="of-plate">
        {name}
        {leads && <i class="lead" />}
        <span class="unseen">{`${t.tasksOf('', tasks.length)}${word}`}</span>
      </span>
      <span class="letters" aria-hidden="true">
        {tasks.map((task) => (
          <Letter key={task.id} task={task} />
        ))}
      </span>
    </button>
  );
}

function Letter({ task }: { readonly task: TaskViewModel }): JSX.Element {
  const mark = serviceMarks.value.get(task.service);
  const reported = reportedOf(task.state);
  const look =
    task.wanted === 'stop' ? 'stop' : reported === 'early' ? 'early' : reported === 'failed' ? 'failed' : '';
  return (
    <span
      class={`tile ${lookOf(task.service, task.id)} ${look}`}
      data-task={task.id}
      title={`${task.name}: ${texts.value.taskStates[task.state]}`}
    >
      {mark?.letter.charAt(0)}
    </span>
  );
}

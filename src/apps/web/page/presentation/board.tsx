// The picture of a presentation step that shows the services, the pending tasks, and all machines with their tasks.
// The grid depends only on the number of machines, so a machine with many tasks draws them smaller and keeps its size.

import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { versionsOn } from '../../../../lab/observe/view-model/task-versions.ts';
import type { MachineViewModel, ServiceViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import {
  isTaskEvent,
  type MachineMemory,
  machinesOf,
  maxMachinesWithReasons,
  type Step,
} from '../../../../tools/chapters/steps/step.ts';
import { Balancers } from '../diagram/balancers.tsx';
import { beliefText } from '../diagram/belief.ts';
import { Machine } from '../diagram/machines.tsx';
import { Managers } from '../diagram/managers.tsx';
import { Objects } from '../diagram/objects.tsx';
import { Pending } from '../diagram/pending.tsx';
import { lookOf, serviceMarks } from '../diagram/service-colours.ts';
import { ServiceButton } from '../diagram/services.tsx';
import { presentedMachine } from '../diagram/subject/focus.ts';
import { useTravel } from '../diagram/subject/travel.ts';
import { services, servicesById, swarms } from '../diagram/swarms.ts';
import { phone } from '../state/preferences.ts';
import { taskVersions } from '../state/presentation.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { useCondensed } from './condense.ts';
import { words } from './steps.ts';

/** Up to this many machines have large text, and up to `maxInRow` share one row. */
const maxLarge = 8;
const maxInRow = 5;

interface BoardProps {
  readonly step: Step;
  /** All steps of its chapter. */
  readonly chapter: readonly Step[];
  readonly count: number;
}

export function Board({ step, chapter, count }: BoardProps): JSX.Element {
  const [t, [swarm], board] = [texts.value, swarms.value, useRef<HTMLDivElement>(null)];
  useCondensed('.board :is(.summary, .tray, .node)');
  useTravel(board);
  const rows =
    count <= maxInRow && !phone.value ? 1 : Math.round(Math.sqrt(count * (phone.value ? 1.7 : 0.55)));
  const waiting = Math.min(rows === 1 ? 3 : 1, Math.max(...chapter.map((each) => each.waiting?.length ?? 0)));
  const grid = { '--rows': rows, '--columns': Math.ceil(count / rows) };
  return (
    <div class={`board ${count > maxLarge ? 'dense' : ''}`} ref={board}>
      <div class="summary">
        {swarm && step.subjects[0]?.kind === 'quorum' && (
          <Managers swarm={swarm} index={0} title={undefined} showsReady={false} />
        )}
        {services.value.toSorted((a, b) => a.name.localeCompare(b.name)).map(serviceLine)}
        {step.event.what === 'object' && <Objects objects={swarm?.objects ?? []} />}
        <Balancers />
      </div>
      <div class={`tray ${waiting > 0 ? 'roomy' : ''}`} style={{ '--waiting': waiting }}>
        <h2>{t.withoutMachine}</h2>
        {swarm && <Pending swarm={swarm} />}
      </div>
      <section class="places" aria-label={t.machines} style={grid}>
        {machines.value.map((machine) => cardOf(machine, step))}
      </section>
    </div>
  );
}

/** The summary line of a service. With several versions, it has a legend of the versions on the machines. */
function serviceLine(service: ServiceViewModel): JSX.Element {
  const versions = versionsOn(machines.value, service.id, taskVersions.value);
  return (
    <p key={service.id}>
      <ServiceButton service={service} showsMode showsImage={versions.length === 0} />
      {versions.map(({ id, name }) => (
        <span key={name} class={`sample ${lookOf(service.id, id)}`}>
          <b class="tile">{serviceMarks.value.get(service.id)?.letter}</b> {name}
        </span>
      ))}
    </p>
  );
}

function cardOf(machine: MachineViewModel, step: Step): JSX.Element {
  const [t, { name, truth, belief }] = [texts.value, machine];
  const named = new Set(step.merged.filter(isTaskEvent).map(({ taskId }) => taskId));
  const events = step.merged.filter((event) => machinesOf({ ...step, merged: [event] }).includes(name));
  const memory = step.memory?.find((each) => each.machine === name);
  const isReady = events.some(({ what }) => what === 'believed') && truth === 'on' && belief === 'ready';
  const side = swarms.value[machine.swarm ?? 0]?.sides?.map(
    ({ machines, hasQuorum }, i) =>
      machines.includes(name) && <p class={hasQuorum ? '' : 'minority'}>{t.side(i + 1, hasQuorum)}</p>,
  );
  return (
    <Machine
      key={name}
      machine={presentedMachine(machine, named)}
      services={servicesById.value}
      fresh={named}
      footer={[refusalsOf(name, step), memory && <Memory {...memory} />]}
    >
      {isReady && <p class="belief">{beliefText('ready')}</p>}
      {truth !== 'off' && side}
      {swarms.value.length > 1 && machine.swarm !== undefined && <p>{t.swarmNumber(machine.swarm + 1)}</p>}
    </Machine>
  );
}

function Memory({ tasks, neededBytes, totalBytes }: MachineMemory): JSX.Element {
  const inGiB = (bytes: number): number => Number((bytes / 2 ** 30).toFixed(2));
  return (
    <div class={`memory ${neededBytes > totalBytes ? 'alarm' : ''}`}>
      <p>{tasks.map(({ name, bytes }) => `${name}: ${inGiB(bytes)}\u00a0GiB`).join('\n')}</p>
      <b>{words.value.memory(inGiB(neededBytes), inGiB(totalBytes))}</b>
      <i class="meter" style={{ '--done': Math.min(1, neededBytes / totalBytes) }} />
    </div>
  );
}

/** Why a machine cannot take tasks of the services that the step is about, or that have pending tasks. */
function refusalsOf(machine: string, { merged, waiting = [] }: Step): readonly JSX.Element[] {
  const [w, named] = [words.value, merged.filter((event) => event.what === 'excluded')];
  const refusals = new Map([...waiting, ...named].map(({ service, reasons }) => [service, reasons]));
  return [...refusals].flatMap(([service, reasons]) => {
    const own = reasons.find((each) => each.machines.includes(machine));
    if (own === undefined) return [];
    return (
      <p key={service} class={`excluded ${named.some((each) => each.service === service) ? 'now' : ''}`}>
        ✕ {w.excluded(service, machines.value.length <= maxMachinesWithReasons ? w.steps.exclusion(own) : '')}
      </p>
    );
  });
}

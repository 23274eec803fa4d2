// Chooses the picture of a step in a presentation. Machines, managers and updates have pictures that keep their layout
// from step to step. Other subjects are drawn as in the sandbox, the page's normal interactive view.

import type { JSX } from 'preact';
import type { UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import { machinesOf, printedBy, type Step } from '../../../../tools/chapters/steps/step.ts';
import { useFit } from '../diagram/fit.ts';
import { Scene } from '../diagram/subject/scene.tsx';
import { swarms } from '../diagram/swarms.ts';
import { VersionChart } from '../diagram/version-chart.tsx';
import { HarnessLogs, harnessLogs } from '../panels/chapters.tsx';
import { networkStage } from '../state/network.ts';
import { isCaptioned } from '../state/subject.ts';
import { machines } from '../state/world.ts';
import { Board } from './board.tsx';
import { Replication } from './replication.tsx';

interface PictureProps {
  readonly step: Step;
  /** All steps of its chapter. */
  readonly chapter: readonly Step[];
  readonly updates: readonly UpdateViewModel[];
}

/** With more machines or managers than this, there is no room for their names. */
const maxMachines = 100;
const maxManagers = 7;

export function Picture(props: PictureProps): JSX.Element {
  const { event } = props.step;
  const printed = printedBy(event);
  // The last step prints something only if the run has failed.
  const look = `printed ${event.what === 'end' || (event.what === 'result' && event.hasFailed) ? 'failed' : ''}`;
  // Choose a font that is small enough that the rows of a table do not wrap.
  const widths = event.what === 'result' ? event.output.split('\n').map((row) => row.trimEnd().length) : [];
  const style = { '--letters': Math.max(100, ...widths) };
  if (printed !== undefined)
    return (
      <pre class={look} style={style}>
        {printed}
      </pre>
    );
  // Ignore clicks, except on a network map, because their menus and explanations exist only in the sandbox.
  const isInert = !(isCaptioned.value && networkStage.value);
  return (
    <div class={`stage ${isCaptioned.value ? 'has-subject' : 'free'}`} id="stage" inert={isInert}>
      {harnessLogs.value === undefined ? (steadyPicture(props) ?? <FittedScene />) : <HarnessLogs />}
    </div>
  );
}

function steadyPicture({ step, chapter, updates }: PictureProps): JSX.Element | undefined {
  const [[swarm], [{ kind, name } = { kind: 'node', name: '' }]] = [swarms.value, step.subjects];
  if (swarm !== undefined && ['vote', 'entry', 'message'].includes(kind))
    return swarm.managers.length <= maxManagers ? <Replication step={step} swarm={swarm} /> : undefined;
  const update = updates.findLast(({ service, from }) => service === name && from <= step.at);
  if (kind === 'update' && update !== undefined)
    return <VersionChart update={{ ...update, to: Math.min(update.to, (chapter.at(-1) ?? step).at) }} />;
  const isOnMachines = ['service', 'stack', 'node', 'quorum', 'update'].includes(kind);
  // Reserve a place for each machine that is added later in the chapter.
  const { size } = new Set([...machines.value.map((each) => each.name), ...chapter.flatMap(machinesOf)]);
  return isOnMachines && size <= maxMachines ? (
    <Board step={step} chapter={chapter} count={size} />
  ) : undefined;
}

function FittedScene(): JSX.Element {
  useFit();
  return <Scene />;
}

// The foot of a machine's card: plain containers, reservations, volumes, networks and images.

import type { JSX } from 'preact';
import type {
  ContainerViewModel,
  MachineViewModel,
  Share,
} from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { texts } from '../texts/texts.ts';
import { Name } from './name.tsx';
import { Digest } from './registry.tsx';

const maxContainers = 4;

export function Resources({
  machine: { containers, reserved, volumes, networks, images },
}: {
  readonly machine: MachineViewModel;
}): JSX.Element | null {
  const t = texts.value;
  if (!(containers || reserved || volumes || networks || images)) return null;
  return (
    <dl class="resources">
      {containers !== undefined && <Containers containers={containers} />}
      {reserved !== undefined && (
        <>
          <dt>
            <Term of="reservation">{t.reserved}</Term>
          </dt>
          <Reserved share={reserved.nanoCpus} scale={1e9} unit="CPU" />
          <Reserved share={reserved.memoryBytes} scale={2 ** 30} unit="GiB" />
        </>
      )}
      {volumes !== undefined && (
        <dt>
          <Term of="volume">{t.volumes}</Term>
        </dt>
      )}
      {volumes?.map(({ name, isAnonymous, inUse, hasData, share }) => (
        <dd key={name} class={`volume ${inUse ? '' : 'unused'}`}>
          {isAnonymous ? <span title={name}>{t.anonymousVolume}</span> : <b>{name}</b>}{' '}
          {t.volumeState(inUse, hasData, share)}
        </dd>
      ))}
      {networks !== undefined && (
        <>
          <dt>
            <Term of="network">{t.objects.network}</Term>
          </dt>
          <dd class="network">{networks.join(t.comma)}</dd>
        </>
      )}
      {images !== undefined && (
        <dt>
          <Term of="registry">{t.images}</Term>
        </dt>
      )}
      {images?.map(({ name, digest }) => (
        <dd key={digest} class="local-image" title={name}>
          {name.replace(/.*\//, '')} <Digest digest={digest} />
        </dd>
      ))}
    </dl>
  );
}

function Reserved({
  share: [used, total],
  scale,
  unit,
}: {
  readonly share: Share;
  readonly scale: number;
  readonly unit: string;
}): JSX.Element | null {
  const amount = (value: number) => Number((value / scale).toPrecision(2));
  return used === 0 ? null : (
    <dd class="share">
      {`${amount(used)}/${amount(total)} ${unit}`}
      <i class="meter" style={{ '--done': Math.min(1, used / total) }} />
    </dd>
  );
}

/** Those that run come first. */
function Containers({ containers }: { readonly containers: readonly ContainerViewModel[] }): JSX.Element {
  const t = texts.value;
  const sorted = containers.toSorted((a, b) => Number(a.state === 'exited') - Number(b.state === 'exited'));
  return (
    <>
      <dt>
        <Term of="container">{t.containers}</Term>
      </dt>
      {sorted.slice(0, maxContainers).map(({ id, name, image, state, exitCode }) => (
        <dd key={id} class="container" data-state={state} title={`${name}: ${image}`}>
          <b>
            <Name text={name} />
          </b>{' '}
          {exitCode === undefined ? t.containerStates[state] : t.exit(String(exitCode))}
        </dd>
      ))}
      {sorted.length > maxContainers && <dd>{t.moreTasks(sorted.length - maxContainers)}</dd>}
    </>
  );
}

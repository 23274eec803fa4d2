// The footer of a machine's card in the diagram: standalone containers, reservations, volumes, networks and images.

import type { ComponentProps, JSX } from 'preact';
import type {
  ContainerViewModel,
  MachineViewModel,
  Share,
  VolumeViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import type { SubjectState } from '../../../../tools/lessons/subject-state.ts';
import { Term } from '../panels/term.tsx';
import { isCaptioned } from '../state/subject.ts';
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
          <Heading of="reservation">{t.reserved}</Heading>
          <Reserved share={reserved.nanoCpus} scale={1e9} unit="CPU" />
          <Reserved share={reserved.memoryBytes} scale={2 ** 30} unit="GiB" />
        </>
      )}
      {volumes !== undefined && <Heading of="volume">{t.volumes}</Heading>}
      {volumes?.map((volume) => (
        <Volume key={volume.name} volume={volume} />
      ))}
      {networks !== undefined && (
        <>
          <Heading of="network">{t.objects.network}</Heading>
          <dd class="network">{networks.join(t.comma)}</dd>
        </>
      )}
      {images !== undefined && <Heading of="registry">{t.images}</Heading>}
      {images?.map(({ name, digest }) => (
        <dd key={digest} class="local-image" title={name}>
          {name.replace(/.*\//, '')} <Digest digest={digest} />
        </dd>
      ))}
    </dl>
  );
}

function Heading(props: ComponentProps<typeof Term>): JSX.Element {
  return (
    <dt>
      <Term {...props} />
    </dt>
  );
}

/** The server that has the files of a shared volume. */
export function FileServer({
  state,
}: {
  readonly state: SubjectState & { readonly kind: 'volume' };
}): JSX.Element | null {
  const copy = state.copies.find(({ share }) => share !== undefined);
  if (copy?.share === undefined) return null;
  const { share, ...volume } = copy;
  return (
    <article class="node file-server">
      <h3>{texts.value.fileServer}</h3>
      <dl class="resources">
        <dt>{texts.value.volumes}</dt>
        <Volume volume={{ ...volume, name: share, inUse: true }} />
      </dl>
    </article>
  );
}

/** A volume, with a disk icon that is filled if the volume has data, and a dashed outline otherwise. */
function Volume({ volume }: { readonly volume: VolumeViewModel }): JSX.Element {
  const t = texts.value;
  const { name, isAnonymous, hasData, share, files = [] } = volume;
  // Under a lesson's or replay's caption, `FileServer` draws the files of a shared volume.
  if (share !== undefined && isCaptioned.value)
    return (
      <dd class="volume mounted">
        <span>
          <b>{name}</b> {t.mountsServer}
        </span>
      </dd>
    );
  return (
    <dd class={`volume ${hasData ? 'has-data' : ''}`}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M2 3.5c0-3 12-3 12 0v9c0 3-12 3-12 0z" />
        <path d={`M2 3.5c0 3 12 3 12 0${hasData ? 'M2 8c0 3 12 3 12 0' : ''}`} />
      </svg>
      <span>
        {isAnonymous ? <span title={name}>{t.anonymousVolume}</span> : <b>{name}</b>} {t.volumeState(volume)}
        {isCaptioned.value &&
          files.map((file) => (
            <code key={file.name} class="stored">
              {file.content === undefined ? file.name : `${file.name}: ${file.content}`}
            </code>
          ))}
      </span>
    </dd>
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

/** Lists the containers, with the exited ones last. */
function Containers({ containers }: { readonly containers: readonly ContainerViewModel[] }): JSX.Element {
  const t = texts.value;
  const sorted = containers.toSorted((a, b) => Number(a.state === 'exited') - Number(b.state === 'exited'));
  return (
    <>
      <Heading of="container">{t.containers}</Heading>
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

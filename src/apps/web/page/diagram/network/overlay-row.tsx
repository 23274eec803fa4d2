// One overlay network in the map: its name and virtual IPs beside the machines, and its band across those that have it.

import type { JSX } from 'preact';
import type {
  ContainerStop,
  OverlayService,
  OverlayViewModel,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import { Term } from '../../panels/term.tsx';
import { texts } from '../../texts/texts.ts';
import { Name } from '../name.tsx';
import { colourOf, serviceMarks } from '../service-colours.ts';
import { isAbout } from './focus.ts';
import { bandsOf, type Cell, type Row } from './layout.ts';
import { markOf, Notes, type Scene } from './place.tsx';
import { placeKey } from './route.ts';

/** With more services than this on a network, only the one that the request goes to is named. */
const maxServices = 4;

/**
 * Steps of the golden ratio give each network a hue of its own, far from those of its neighbours. The range, from
 * green to purple, leaves out the colours of faults and of the accent.
 */
export function hueOf(overlay: OverlayViewModel | undefined): number {
  return Math.round(130 + 210 * (((overlay?.index ?? 1) * 0.618) % 1));
}

interface OverlayRowProps {
  readonly row: Row;
  readonly gridRow: number;
  readonly scene: Scene;
}

export function OverlayRow({ row, gridRow, scene }: OverlayRowProps): JSX.Element {
  const { overlay, cells } = row;
  return (
    <div class="net-row" style={{ '--row': gridRow, '--hue': hueOf(overlay) }} data-network={overlay?.name}>
      {overlay && <Legend overlay={overlay} scene={scene} />}
      {bandsOf(row).map(({ first, length }) => (
        <p
          key={first}
          class="net-band"
          style={{ gridColumn: `${first + 2} / span ${length}` }}
          aria-hidden="true"
        >
          {overlay?.name}
        </p>
      ))}
      {cells.map((cell, i) => (
        <div key={cell.host} class="net-cell" style={{ gridColumn: i + 2 }}>
          <p class="net-absence">{absenceIn(cell, overlay, scene)}</p>
          <Members cell={cell} scene={scene} />
        </div>
      ))}
    </div>
  );
}

/** The words of a cell that has no band. */
function absenceIn(cell: Cell, overlay: OverlayViewModel | undefined, { focus }: Scene): string {
  if (overlay === undefined) return cell.containers.length > 0 ? texts.value.network.noOverlay : '';
  const isMissing = focus?.networks.includes(overlay.name) && !overlay.hosts.includes(cell.host);
  return isMissing ? texts.value.networkLabels.notSetUp(overlay.name) : '';
}

function Legend({
  overlay,
  scene,
}: {
  readonly overlay: OverlayViewModel;
  readonly scene: Scene;
}): JSX.Element {
  const t = texts.value.networkLabels;
  const { name, subnet, isIngress, services } = overlay;
  const isUsed = (service: OverlayService, steps = scene.steps) =>
    steps.some((step) => isAbout(step, overlay, service));
  const listed = services.filter(
    (service) => service.virtualIp !== undefined && (services.length <= maxServices || isUsed(service)),
  );
  return (
    <p class="net-name">
      <span>{t.overlayNetwork}</span> <Term of="network">{name}</Term> <span class="address">{subnet}</span>{' '}
      {listed.map((service) => (
        <span key={service.name} class={`net-service ${isUsed(service, scene.present) ? 'is-here' : ''}`}>
          <b>{service.name}</b>{' '}
          <span class="address">
            {isIngress ? service.ports.map(t.port).join(', ') : `${t.virtualIp} ${service.virtualIp}`}
          </span>
        </span>
      ))}
    </p>
  );
}

function Members({ cell, scene }: { readonly cell: Cell; readonly scene: Scene }): JSX.Element | null {
  const t = texts.value;
  const { host, balancer, containers, more, isCutOff } = cell;
  if (balancer === undefined && containers.length === 0) return null;
  return (
    <ul class="net-members" aria-label={host}>
      {balancer !== undefined && (
        <li {...markOf(balancer, 'net-member own', scene)} title={t.network.nodeAddressMore}>
          {t.network.nodeAddress} <span class="address">{balancer.address}</span>
          <Notes place={placeKey(balancer)} scene={scene} />
        </li>
      )}
      {containers.map((stop) => (
        <li key={stop.id} {...markOf(stop, 'net-member', scene)} title={stop.name}>
          <Container stop={stop} />{' '}
          {scene.gone.has(placeKey(stop)) ? (
            <span class="alarm">{t.network.gone}</span>
          ) : (
            isCutOff && <span class="net-note quiet-note">{t.network.stillRuns}</span>
          )}
          <Notes place={placeKey(stop)} scene={scene} />
        </li>
      ))}
      {more > 0 && <li class="net-more">{t.moreTasks(more)}</li>}
    </ul>
  );
}

function Container({ stop: { name, serviceId, address } }: { readonly stop: ContainerStop }): JSX.Element {
  const mark = serviceMarks.value.get(serviceId);
  return (
    <>
      <b>
        {mark !== undefined && (
          <i class={`tile ${colourOf(mark)}`} aria-hidden="true">
            {mark.letter}
          </i>
        )}
        <Name text={name} />
      </b>{' '}
      <span class="address">{address}</span>
    </>
  );
}

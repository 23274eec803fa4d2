// The map of the network view: a column for each machine, and a band across them for each overlay network.

import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  ContainerStop,
  MachineAddress,
  NetworkMap,
  OverlayViewModel,
  PathStop,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import { Term } from '../../panels/term.tsx';
import { phone } from '../../state/preferences.ts';
import { machines } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { Name } from '../name.tsx';
import { colourOf, serviceMarks } from '../service-colours.ts';
import { type Cell, layOut, type Room } from './layout.ts';
import { Lines, measure, type Places, wireKey } from './lines.tsx';
import { placeKey, stopsOf } from './route.ts';

/** Pixels that a machine needs for its address. */
const minColumn = 108;
/** With more services than this on a network, only the one that the request goes to is named. */
const maxServices = 4;
const unlimited: Room = { machines: Infinity, overlays: Infinity, containers: Infinity };

interface MapProps {
  readonly map: NetworkMap;
  readonly steps: readonly TraceStep[];
  readonly current: number;
}

/** The attributes of the element that stands for a place. */
type Marker = (stop: PathStop, classes: string) => { readonly class: string; readonly 'data-place': string };

export function OverlayMap({ map, steps, current }: MapProps): JSX.Element {
  const t = texts.value.network;
  const [box, grid] = [useRef<HTMLElement>(null), useRef<HTMLDivElement>(null)];
  const [[width, height], setSize] = useState([0, 0]);
  const [places, setPlaces] = useState<Places>(new Map());
  const [showsAll, setShowsAll] = useState(false);
  const room = {
    machines: Math.max(2, Math.floor(width / minColumn)),
    overlays: phone.value && steps.length > 0 ? 1 : 3,
    containers: 3,
  };
  const fitted = layOut(map, steps, current, room);
  const { outside, machines: shown, rows, gone } = showsAll ? layOut(map, steps, current, unlimited) : fitted;
  const step = steps[current];
  const active = new Set(step && stopsOf(step).map(placeKey));
  const mark: Marker = (stop, classes) => {
    const key = placeKey(stop);
    return {
      class: `${classes} ${active.has(key) ? 'is-here' : ''} ${gone.has(key) ? 'gone' : ''}`,
      'data-place': key,
    };
  };

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const resize = () => setSize([element.offsetWidth, element.offsetHeight]);
    const observer = new ResizeObserver(resize);
    observer.observe(element);
    resize();
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    const measured = grid.current && measure(grid.current);
    if (measured && JSON.stringify([...measured]) !== JSON.stringify([...places])) setPlaces(measured);
  });
  const target = step && stopsOf(step).map(placeKey).at(-1);
  const at = places.get(target ?? '');
  useLayoutEffect(() => {
    const element = box.current;
    if (element !== null && at !== undefined)
      element.scrollTo(at.x + minColumn - element.clientWidth, at.y + 24 - element.clientHeight);
  }, [target, at?.x, at?.y, width, height]);

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
    <section ref={box} class="net-map" aria-label={t.map} tabIndex={0}>
      <div ref={grid} class="net-grid" style={{ '--columns': shown.length }}>
        <div class="net-outside">
          {outside.map((stop) => (
            <span key={stop.host} {...mark(stop, 'net-host')}>
              <b>{stop.host}</b> <span class="address">{stop.address}</span>
            </span>
          ))}
          {fitted.isPartial && (
            <button
              type="button"
              class="fold"
              aria-expanded={showsAll}
              onClick={() => setShowsAll(!showsAll)}
            >
              {t.showAll}
            </button>
          )}
        </div>
        <div class="net-wire" data-place={wireKey} />
        {shown.map((machine, i) => (
          <Machine key={machine.host} machine={machine} column={i + 1} rows={rows.length} mark={mark} />
        ))}
        {rows.map(({ overlay, cells }, i) => (
          <div key={overlay?.id} class={`net-band ${overlay ? '' : 'none'}`} style={{ gridRow: i + 4 }}>
            <p class="net-name">
              {overlay ? <Overlay overlay={overlay} steps={steps} step={step} /> : t.noOverlay}
            </p>
            {cells.map((cell) => (
              <Members key={cell.host} cell={cell} mark={mark} gone={gone} />
            ))}
          </div>
        ))}
        <Lines steps={steps} current={current} places={places} />
      </div>
    </section>
  );
}

interface MachineProps {
  readonly machine: MachineAddress;
  readonly column: number;
  readonly rows: number;
  readonly mark: Marker;
}

function Machine({ machine, column, rows, mark }: MachineProps): JSX.Element {
  const t = texts.value;
  const { host, address, closedPort } = machine;
  const truth = machines.value.find(({ name }) => name === host)?.truth ?? 'on';
  return (
    <>
      <div
        class={`net-plate ${truth === 'on' ? '' : 'down'}`}
        style={{ gridColumn: column, gridRow: `3 / span ${rows + 2}` }}
      />
      <p {...mark(machine, 'net-host')} style={{ gridColumn: column, gridRow: 3 }}>
        <b>{host}</b> <span class="address">{address}</span>{' '}
        {truth !== 'on' && <span class="alarm">{t.truths[truth]}</span>}{' '}
        {closedPort !== undefined && <span class="alarm">{t.network.closed(closedPort)}</span>}
      </p>
    </>
  );
}

interface OverlayProps {
  readonly overlay: OverlayViewModel;
  readonly steps: readonly TraceStep[];
  readonly step: TraceStep | undefined;
}

function Overlay({ overlay: { name, subnet, isIngress, services }, steps, step }: OverlayProps): JSX.Element {
  const t = texts.value.network;
  const isAbout = (each: TraceStep | undefined, service: OverlayViewModel['services'][number]): boolean => {
    if (each?.kind === 'mesh') return isIngress && each.service === service.name;
    return (each?.kind === 'dns' || each?.kind === 'virtual-ip') && each.address === service.virtualIp;
  };
  const listed = services.filter(
    (service) =>
      service.virtualIp !== undefined &&
      (services.length <= maxServices || steps.some((each) => isAbout(each, service))),
  );
  return (
    <>
      <Term of="network">{name}</Term> {subnet !== undefined && <span class="address subnet">{subnet}</span>}{' '}
      {listed.map((service) => (
        <span key={service.name} class={`net-service ${isAbout(step, service) ? 'is-here' : ''}`}>
          {service.name}{' '}
          <span class="address">
            {isIngress
              ? service.ports.map((port) => `:${port}`).join(' ')
              : t.virtualIp(service.virtualIp ?? '')}
          </span>
        </span>
      ))}
    </>
  );
}

interface MembersProps {
  readonly cell: Cell;
  readonly mark: Marker;
  readonly gone: ReadonlySet<string>;
}

function Members({ cell: { host, balancer, containers, more }, mark, gone }: MembersProps): JSX.Element {
  const t = texts.value;
  if (balancer === undefined && containers.length === 0) return <div />;
  return (
    <ul class="net-members" aria-label={host}>
      {balancer !== undefined && (
        <li {...mark(balancer, 'net-member own')} title={t.network.nodeAddressMore}>
          {t.network.nodeAddress} <span class="address">{balancer.address}</span>
        </li>
      )}
      {containers.map((stop) => (
        <li key={stop.id} {...mark(stop, 'net-member')} title={stop.name}>
          <Container stop={stop} /> {gone.has(placeKey(stop)) && <span class="alarm">{t.network.gone}</span>}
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

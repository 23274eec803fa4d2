// The map of the network view: a column for each machine, the machines' network above them, and a band for each
// overlay network across the machines that have it.

import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  MachineAddress,
  NetworkMap,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import { packetAddresses } from '../../../../../lab/observe/view-model/network/summary.ts';
import { phone, prefersReducedMotion } from '../../state/preferences.ts';
import { machines } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { beliefText } from '../belief.ts';
import type { Focus } from './focus.ts';
import { layOut, type Room } from './layout.ts';
import { Lines, linesOf, measure, type Places } from './lines.tsx';
import { MovingPacket } from './moving-packet.tsx';
import { notesOf } from './notes.ts';
import { hueOf, OverlayRow } from './overlay-row.tsx';
import { markOf, Notes, type Scene } from './place.tsx';
import { hostKey, placeKey, stopsOf, wireKey } from './route.ts';

/** Pixels that a machine needs for its address. */
const minColumn = 108;
/** Pixels of the column with the names of the networks. A narrow map has them below the machines. */
const gutter = 128;
/** A `Room` limits how many machines, overlay networks and containers per cell the map draws. */
const unlimited: Room = { machines: Infinity, overlays: Infinity, containers: Infinity };
/** Limits for a lesson step's map. They ignore the width, because the stage zooms the map to fit. */
const focusedRoom: Room = { machines: 5, overlays: 4, containers: 4 };
/** The rows of the grid: clients, the machines' network, the machines' names, and then the overlay networks. */
const machineRow = 3;

interface MapProps {
  readonly map: NetworkMap;
  /** The steps of each request. The first request is highlighted. */
  readonly paths: readonly (readonly TraceStep[])[];
  /** How many requests have taken each path, where that is known. */
  readonly counts?: readonly number[];
  /** The index of the highlighted step of the first request; undefined highlights all its steps. */
  readonly current: number | undefined;
  readonly focus: Focus | undefined;
  /** The packet moves again when this changes. */
  readonly motionKey: string;
}

export function OverlayMap({ map, paths, counts = [], current, focus, motionKey }: MapProps): JSX.Element {
  const t = texts.value.network;
  const [box, grid] = [useRef<HTMLElement>(null), useRef<HTMLDivElement>(null)];
  const [[width, height], setSize] = useState([0, 0]);
  const [places, setPlaces] = useState<Places>(new Map());
  const [showsAll, setShowsAll] = useState(false);
  const mainPath = paths[0] ?? [];
  const steps = paths.flat();
  const room = {
    machines: Math.max(2, Math.floor((phone.value ? width : width - gutter) / minColumn)),
    overlays: phone.value && steps.length > 0 ? 1 : 3,
    containers: 3,
  };
  const fitted = layOut(map, steps, current ?? 0, focus === undefined ? room : focusedRoom);
  const { outside, machines: shown, rows, gone } = showsAll ? layOut(map, steps, 0, unlimited) : fitted;
  const highlighted = current === undefined ? mainPath : mainPath.slice(current, current + 1);
  const activeStops =
    current === undefined
      ? mainPath.map(({ to }) => to).filter(({ kind }) => kind === 'container')
      : highlighted.flatMap(stopsOf);
  const notes = notesOf(paths, counts, focus, texts.value.networkLabels);
  const active = new Set(activeStops.map(placeKey));
  const scene: Scene = { steps, present: highlighted, active, gone, notes, focus };
  const packetStep = focus?.showsPacket === false ? undefined : highlighted.find(hasPacket);
  const lines = paths.map((path, track) => linesOf(path, places, track));
  const highlightedLines = lines[0]?.filter(({ step }) => highlighted.includes(step)) ?? [];
  const tunnel = highlighted.find((step) => step.kind === 'tunnel');
  const tunnelNetwork = map.overlays.find(({ name }) => name === tunnel?.packet.network);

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
    if (grid.current === null) return;
    const measured = measure(grid.current);
    if (JSON.stringify([...measured]) !== JSON.stringify([...places])) setPlaces(measured);
  });
  const scrollTarget = current === undefined ? undefined : activeStops.map(placeKey).at(-1);
  const at = places.get(scrollTarget ?? '');
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || at === undefined) return;
    // Scroll to the top if the step has a packet, because the packet is drawn above the machines.
    const top = packetStep === undefined ? at.y + 24 - element.clientHeight : 0;
    element.scrollTo(at.x + minColumn - element.clientWidth, top);
  }, [scrollTarget, at?.x, at?.y, width, height]);

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
    <section ref={box} class="net-map" aria-label={t.map} tabIndex={0}>
      <div
        ref={grid}
        class="net-grid"
        style={{ '--columns': shown.length, '--rows': rows.length, '--hue': hueOf(tunnelNetwork) }}
      >
        <div class="net-outside">
          {outside.map((stop) => (
            <span key={stop.host} {...markOf(stop, 'net-host', scene)}>
              <b>{stop.host}</b> <span class="address">{stop.address}</span>
              <Notes place={hostKey(stop.host)} scene={scene} />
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
        <div class="net-underlay">
          <b class="net-underlay-name">{texts.value.networkLabels.machinesNetwork}</b>
          <div class="net-freight">
            {packetStep && <Packet step={packetStep} />}
            <Notes place={wireKey} scene={scene} />
          </div>
          <div class="net-wire" data-place={wireKey} />
        </div>
        {shown.map((machine, i) => (
          <Machine key={machine.host} machine={machine} column={i + 2} rows={rows.length} scene={scene} />
        ))}
        {rows.map((row, i) => (
          <OverlayRow key={row.overlay?.id} row={row} gridRow={machineRow + 1 + i} scene={scene} />
        ))}
        <Lines
          all={lines.flat()}
          present={highlightedLines}
          ahead={current === undefined ? [] : mainPath.slice(current + 1)}
        />
        {!prefersReducedMotion.value && (
          <MovingPacket key={motionKey} lines={highlightedLines} labelled={packetStep} />
        )}
      </div>
    </section>
  );
}

interface MachineProps {
  readonly machine: MachineAddress;
  readonly column: number;
  readonly rows: number;
  readonly scene: Scene;
}

function Machine({ machine, column, rows, scene }: MachineProps): JSX.Element {
  const t = texts.value;
  const { host, address, closedPort } = machine;
  const { truth = 'on', belief } = machines.value.find(({ name }) => name === host) ?? {};
  const hasFault = truth !== 'on' || closedPort !== undefined;
  const isExplained = scene.notes.some(({ place, isFailure }) => isFailure && place === hostKey(host));
  return (
    <>
      <div
        class={`net-plate ${truth === 'on' ? '' : 'down'}`}
        data-host={host}
        style={{ gridColumn: column, gridRow: `${machineRow} / span ${rows + 2}` }}
      />
      <p {...markOf(machine, 'net-host', scene)} style={{ gridColumn: column, gridRow: machineRow }}>
        <b>{host}</b> <span class="address">{address}</span>{' '}
        {truth !== 'on' && <span class="alarm">{t.truths[truth]}</span>}{' '}
        {closedPort !== undefined && !isExplained && (
          <span class="alarm">{t.network.closed(closedPort)}</span>
        )}
        <Notes place={hostKey(host)} scene={scene} />
        {hasFault && belief !== undefined && <span class="net-note quiet-note">{beliefText(belief)}</span>}
      </p>
    </>
  );
}

/** Whether `Packet` draws something for a step. */
function hasPacket(step: TraceStep): boolean {
  return step.kind === 'tunnel' || (step.kind === 'failure' && step.failure.why === 'no machine');
}

/** The packet that a request has on the machines' network, with its addresses. */
function Packet({ step }: { readonly step: TraceStep }): JSX.Element | null {
  const t = texts.value.networkLabels;
  if (step.kind === 'failure' && step.failure.why === 'no machine') {
    return (
      <p class="net-packet inner">
        <b>{t.packet}</b> <span class="address">→ {step.failure.address}</span>
      </p>
    );
  }
  if (step.kind !== 'tunnel') return null;
  const { outer, inner } = packetAddresses(step.packet, step.isReply);
  return (
    <div class="net-packet outer">
      <b>{t.outerPacket}</b> <span class="address">{outer}</span>{' '}
      <p class="net-packet inner">
        <b>{t.innerPacket}</b> <span class="address">{inner}</span>
      </p>
    </div>
  );
}

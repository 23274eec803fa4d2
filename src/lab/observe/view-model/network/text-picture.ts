// The network view in text, for a terminal. Each function returns rows of at most 80 columns.

import { alignedLines, clipped, padded, widthOf } from '../../../base/wrap.ts';
import type { Labels } from '../../catalogue/en/network.ts';
import type { NetworkMap, OverlayViewModel, PathStop, RequestTrace, TraceStep } from './network-view.ts';
import { mainRequest, outboundSteps, outcomeLines, packetAddresses } from './summary.ts';

const maxColumns = 80;
/** Of a column that is not the last of its table. It leaves room for the outer packet. */
const maxCell = 28;

/** The network that a row is on, and what is drawn there. */
type Row = readonly [network: string, drawing: string];

/** The path of one of the requests, and the outcome of each. */
export function requestRows(
  requests: readonly RequestTrace[],
  showsPacket: boolean,
  labels: Labels,
): string[] {
  const main = mainRequest(requests);
  if (main === undefined) return [];
  const outcomes = outcomeLines(requests).map(({ title, request }) =>
    clipped(`${title}: ${labels.outcome(request.outcome)}`, maxColumns),
  );
  return [...pathRows(main, showsPacket, labels), ...outcomes];
}

/** The path of a request from top to bottom, with the network of each part at its left. */
export function pathRows({ steps }: RequestTrace, showsPacket: boolean, labels: Labels): string[] {
  const start = steps.slice(0, 1).map(({ from }) => placeRow(from, labels));
  return table([...start, ...outboundSteps(steps).flatMap((step) => stepRows(step, showsPacket, labels))]);
}

/** A row for each machine, with its address and what it has on an overlay network. */
export function overlayRows(map: NetworkMap, overlay: OverlayViewModel, labels: Labels): string[] {
  const membersOn = (host: string): string => {
    if (!overlay.hosts.includes(host)) return `(${labels.notSetUp(overlay.name)})`;
    const members = map.containers.filter((each) => each.host === host && each.network?.id === overlay.id);
    return `[ ${members.map(({ name, address }) => `${name} ${address}`).join(', ')} ]`;
  };
  return table([
    [
      labels.machine,
      labels.machinesNetwork,
      `${labels.overlayNetwork} ${overlay.name} ${overlay.subnet ?? ''}`,
    ],
    ...map.machines.map(({ host, address }) => [host, address, membersOn(host)]),
  ]);
}

function placeRow(stop: PathStop, labels: Labels): Row {
  if (stop.kind !== 'container') return [labels.machinesNetwork, `${stop.host} ${stop.address}`];
  if (stop.network === undefined) return ['', labels.on(stop.name, stop.host)];
  return [
    `${labels.overlayNetwork} ${stop.network.name}`,
    labels.on(`${stop.name} ${stop.address}`, stop.host),
  ];
}

function stepRows(step: TraceStep, showsPacket: boolean, labels: Labels): readonly Row[] {
  const { from, to } = step;
  const text = labels.step(step);
  switch (step.kind) {
    case 'packet':
      return [
        [
          labels.machinesNetwork,
          `  ▼ ${to.host} ${to.kind === 'host' ? `${to.address}, ` : ''}${labels.port(step.port)}`,
        ],
      ];
    case 'tunnel': {
      if (!showsPacket) return [[labels.machinesNetwork, `  │ VXLAN ${from.host} → ${to.host}`]];
      const { outer, inner } = packetAddresses(step.packet, step.isReply);
      const packet = box(labels.outerPacket, [outer, ...box(labels.innerPacket, [inner])]);
      return [
        ['', `  │ ${from.host} ${labels.wraps}`],
        ...packet.map((row, i): Row => [i === 0 ? labels.machinesNetwork : '', row]),
      ];
    }
    case 'accept': {
      const unwrapping: Row = ['', `  ▼ ${to.host} ${labels.unwraps}`];
      return [...(step.isUnwrapped && showsPacket ? [unwrapping] : []), placeRow(to, labels)];
    }
    case 'failure':
      if (step.failure.why !== 'no machine') return [['', `  ✕ ${to.host}: ${text}`]];
      return [
        ['', `  │ ${labels.packet} → ${step.failure.address}`],
        [labels.machinesNetwork, `  ✕ ${text}`],
      ];
    default:
      return text === undefined ? [] : [['', `  │ ${text}`]];
  }
}

function box(title: string, rows: readonly string[]): string[] {
  const width = Math.max(widthOf(title) + 2, ...rows.map(widthOf));
  return [
    `┌ ${title} ${'─'.repeat(width - widthOf(title))}┐`,
    ...rows.map((row) => `│ ${padded(row, width)} │`),
    `└${'─'.repeat(width + 2)}┘`,
  ];
}

function table(rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map((row) =>
    row.map((cell, i) => (i === row.length - 1 ? cell : clipped(cell, maxCell))),
  );
  return alignedLines(cells).map((line) => clipped(line.trimEnd(), maxColumns));
}

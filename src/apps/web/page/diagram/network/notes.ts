// The short notes that the network map shows beside the machines, containers and links on a request's path.

import type { Labels } from '../../../../../lab/observe/catalogue/en/network.ts';
import { isOnLink, type TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { Focus } from './focus.ts';
import { hostKey, placeKey, wireKey } from './route.ts';

export interface Note {
  /** The key of the map element beside which the note is shown. */
  readonly place: string;
  readonly text: string;
  readonly isFailure: boolean;
}

/**
 * @param counts how many requests took each path
 * @param focus what a lesson step shows: the wrapping of a packet, or its route. Without a focus, a list
 * beside the map describes each step, so only failures get a note
 */
export function notesOf(
  paths: readonly (readonly TraceStep[])[],
  counts: readonly number[],
  focus: Focus | undefined,
  labels: Labels,
): readonly Note[] {
  // A `mesh` step puts a check mark on the published port, so leave it out if the request has failed.
  const steps = paths.flatMap((path) =>
    path.some(({ kind }) => kind === 'failure') ? path.filter(({ kind }) => kind !== 'mesh') : path,
  );
  // With several paths, each port shows its number of requests, to show how a load balancer spreads them.
  const takenBy = (host: string): number =>
    paths.reduce(
      (sum, path, i) =>
        sum + (path.some(({ kind, to }) => kind === 'mesh' && to.host === host) ? (counts[i] ?? 0) : 0),
      0,
    );
  const notes = steps.flatMap((step): readonly Note[] => {
    if (step.kind === 'failure') {
      const isOnWire = isOnLink(step.failure) || step.failure.why === 'no machine';
      return [
        { place: isOnWire ? wireKey : placeKey(step.to), text: `✕ ${labels.step(step)}`, isFailure: true },
      ];
    }
    if (focus === undefined) return [];
    const noteOf = focus.showsPacket ? packetNote : routeNote;
    const [place, text] = noteOf(step, labels) ?? [];
    const taken = step.kind === 'mesh' && paths.length > 1 ? takenBy(step.to.host) : 0;
    if (place === undefined || text === undefined) return [];
    return [{ place, text: taken > 0 ? `${text} · ${taken} ×` : text, isFailure: false }];
  });
  return [...new Map(notes.map((note) => [`${note.place} ${note.text}`, note])).values()];
}

type Entry = readonly [place: string, text: string | undefined];

function packetNote(step: TraceStep, labels: Labels): Entry | undefined {
  if (step.kind === 'tunnel') return [hostKey(step.from.host), labels.wraps];
  return step.kind === 'accept' && step.isUnwrapped ? [hostKey(step.to.host), labels.unwraps] : undefined;
}

function routeNote(step: TraceStep, labels: Labels): Entry | undefined {
  if (step.kind === 'mesh') return [hostKey(step.to.host), `✓ ${labels.port(step.port)}`];
  return step.kind === 'dns' || step.kind === 'virtual-ip'
    ? [placeKey(step.to), labels.step(step)]
    : undefined;
}

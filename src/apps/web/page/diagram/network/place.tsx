// Highlights and annotates the places of the network map. A place is a machine, a container or a load balancer.

import type { JSX } from 'preact';
import type { PathStop, TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { Focus } from './focus.ts';
import type { Note } from './notes.ts';
import { placeKey } from './route.ts';

/** What the map shows of its requests. */
export interface Scene {
  readonly steps: readonly TraceStep[];
  /** The steps that are highlighted. */
  readonly present: readonly TraceStep[];
  /** The keys of the places that are highlighted, and of those that do not exist any more. */
  readonly active: ReadonlySet<string>;
  readonly gone: ReadonlySet<string>;
  readonly notes: readonly Note[];
  readonly focus: Focus | undefined;
}

/** The attributes of the element that stands for a place. */
export function markOf(
  stop: PathStop,
  classes: string,
  { active, gone }: Scene,
): { readonly class: string; readonly 'data-place': string } {
  const key = placeKey(stop);
  return {
    class: `${classes} ${active.has(key) ? 'is-here' : ''} ${gone.has(key) ? 'gone' : ''}`,
    'data-place': key,
  };
}

export function Notes({ place, scene }: { readonly place: string; readonly scene: Scene }): JSX.Element {
  const notes = scene.notes.filter((note) => note.place === place);
  return (
    <>
      {notes.map(({ text, isFailure }) => (
        <span key={text} class={`net-note ${isFailure ? 'alarm' : ''}`}>
          {text}
        </span>
      ))}
    </>
  );
}

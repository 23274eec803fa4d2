// The colour and letter (the "mark") of each service in the diagram. They follow the order of creation, so they are
// stable while the service exists.

import { computed } from '@preact/signals';
import type { ServiceViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import type { TimelineEvent } from '../../protocol.ts';
import { taskVersions } from '../state/presentation.ts';
import { beside, marks, swarm } from '../state/world.ts';
import { servicesOf } from './swarms.ts';

export interface ServiceMark {
  /** From 1 to 8. */
  readonly colour: number;
  /** From the ninth service on, colours repeat on round tiles. */
  readonly isRound: boolean;
  readonly letter: string;
}

/** Returns the mark of each service, by its ID. */
export function marksOf(
  services: readonly ServiceViewModel[],
  timelineEvents: readonly TimelineEvent[],
): ReadonlyMap<string, ServiceMark> {
  const places = new Map<string, number>();
  const take = (name: string) => {
    const taken = new Set(places.values());
    let place = 0;
    while (taken.has(place)) place += 1;
    places.set(name, place);
  };
  for (const timelineEvent of timelineEvents) {
    if (timelineEvent.what === 'removed') places.delete(timelineEvent.service);
    else if (timelineEvent.what === 'created' && !places.has(timelineEvent.service))
      take(timelineEvent.service);
  }
  const ordered = [...services].sort((a, b) => (places.get(a.name) ?? 1e9) - (places.get(b.name) ?? 1e9));
  const result = new Map<string, ServiceMark>();
  const letters = new Set<string>();
  for (const { id, name } of ordered) {
    if (!places.has(name)) take(name);
    const place = places.get(name) ?? 0;
    const letter = letterOf(name, letters, place >= 8);
    letters.add(letter);
    result.set(id, { colour: (place % 8) + 1, isRound: place >= 8, letter });
  }
  return result;
}

/** One or two letters of a name that no other service uses. The stack prefix is skipped. */
function letterOf(name: string, taken: ReadonlySet<string>, two: boolean): string {
  const own = [...name.slice(name.indexOf('_') + 1)].filter((char) => /[\p{L}\p{N}]/u.test(char));
  const upper = own.map((char) => char.toUpperCase());
  const first = upper[0] ?? '?';
  const pairs = own.slice(1).map((char) => first + char);
  const candidates = two ? pairs : [...upper, ...pairs];
  return candidates.find((candidate) => !taken.has(candidate)) ?? first;
}

/** Only the IDs and names of the services, so that other changes do not recompute the marks. */
const named = computed(() =>
  JSON.stringify(
    [swarm.value, beside.value?.picture].map((each) => servicesOf(each).map(({ id, name }) => [id, name])),
  ),
);

/** By service ID. A service of the same name in the comparison branch has the same mark. */
export const serviceMarks = computed((): ReadonlyMap<string, ServiceMark> => {
  named.value;
  const here = servicesOf(swarm.peek());
  const there = servicesOf(beside.peek()?.picture);
  const others = there.filter(({ name }) => !here.some((service) => service.name === name));
  const result = new Map(marksOf([...here, ...others], marks.value.timelineEvents));
  for (const { id, name } of there) {
    const mark = result.get(here.find((service) => service.name === name)?.id ?? id);
    if (mark !== undefined) result.set(id, mark);
  }
  return result;
});

/** The CSS classes that colour a task by its service and version. */
export function lookOf(service: string, task: string): string {
  return versionLook(service, taskVersions.value.get(task)?.number);
}

/** The CSS classes of a version of a service. The first version has the colour of its service. */
export function versionLook(service: string, number = 0): string {
  const mark = serviceMarks.value.get(service);
  return `${colourOf(mark)} ${number > 0 ? laterLook(number, mark?.colour) : ''}`;
}

/** The services 1 to 4 have the hues 1 to 4, and the services 5 to 8 have their light shades. */
const serviceHues = 4;
/** The hues, in the order in which versions get them. */
const versionHues = [3, 4, 2, 1, 5, 6];
const versionPatterns = 4;

/** The CSS classes of a later version, which skips its service's hue. Five hues and four patterns give 20 looks. */
export function laterLook(number: number, serviceColour = 1): string {
  const hues = versionHues.filter((hue) => hue !== ((serviceColour - 1) % serviceHues) + 1);
  return `later hue${hues[(number - 1) % hues.length]} v${((number - 1) % versionPatterns) + 1}`;
}

/** The CSS classes of a service's colour. */
export function colourOf(mark: ServiceMark | undefined): string {
  return mark === undefined ? '' : `s${mark.colour}${mark.isRound ? ' round' : ''}`;
}

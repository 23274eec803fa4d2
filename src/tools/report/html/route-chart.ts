// Renders the table of a stack's addresses as HTML. For each address it draws the route, which is the
// services that a request passes through, and marks the services at which the route broke.

import { count } from '../../../lab/base/wording.ts';
import type { AddressAnswer } from '../../project/routes/answers.ts';
import { serviceCalled } from '../../project/services/names.ts';
import type { AddressTable } from '../report.ts';
import { type Content, html } from './html.ts';
import { folded, table } from './page.ts';

/** Routes beyond this number are collapsed, because they would push the findings off the first screens. */
const maxOpen = 4;

export function addressesHtml({ full, notes, answers, downServices }: AddressTable): Content {
  const [columns = [], ...rows] = full;
  const routes = answers
    .toSorted((one, other) => Number('at' in other.faults) - Number('at' in one.faults))
    .map((answer) => routeHtml(answer, downServices));
  return [
    table(
      columns,
      rows.map(([address, ...cells]) => [html`<code>${address}</code>`, ...cells]),
    ),
    notes.map((note) => html`<p>${note}</p>`),
    routes.slice(0, maxOpen),
    routes.length > maxOpen && folded(count(routes.length - maxOpen, 'more route'), routes.slice(maxOpen)),
  ];
}

const needNotes = { any: 'any one of these', majority: 'needs a majority', optional: 'optional' };

/** Nested lists, which the style sheet draws as boxes and arrows. */
function routeHtml(
  { address, port, entry, service, route, faults, dataLost, helpers = [], unknown }: AddressAnswer,
  downServices: readonly string[],
): Content {
  const drawn = new Set<string>();
  const hopsAfter = (name: string): readonly Content[] => {
    if (drawn.has(name)) return [];
    drawn.add(name);
    // A proxy (`entry`) leads to its helpers, such as a login service, and to the service that answers.
    if (name === entry && entry !== service) return [...helpers, service].map((each) => hop(each));
    return (route.find((each) => each.name === name)?.needs ?? []).flatMap(({ kind, services }) =>
      services.map((each) =>
        hop(each, kind === 'any' && services.length === 1 ? undefined : needNotes[kind]),
      ),
    );
  };
  const hop = (name: string, note?: string): Content => {
    const stop = route.find((each) => each.name === name);
    const broken = 'at' in faults ? faults.at.find((each) => each.hop === name) : undefined;
    const harms = [
      broken &&
        (broken.with.length === 0 ? 'breaks here' : `down with ${broken.with.slice(0, 3).join(', ')}`),
      broken === undefined &&
        downServices.some((each) => serviceCalled(each, route)?.name === name) &&
        'goes down too',
      dataLost?.includes(name) && 'loses data',
    ].filter(Boolean);
    const isLastKnown = unknown?.behind === name;
    const facts = [
      note,
      stop && count(stop.replicas, 'replica'),
      isLastKnown && 'unknown from here',
      ...harms,
    ]
      .filter(Boolean)
      .join(' · ');
    const further = hopsAfter(name);
    const box = html`<span class="hop${harms.length > 0 ? ' broken' : ''}"><code>${name}</code><small>${facts}</small></span>`;
    return html`<li>${box}${further.length > 0 && html`<ul>${further}</ul>`}</li>`;
  };
  return html`<figure class="route"><figcaption><code>${address}</code></figcaption><ul>${hop(entry, `port ${port}`)}</ul></figure>`;
}

// Formats data incidents (observe/data/incidents.ts), such as a task that starts without its data, as messages.

import { taskName } from '../../simulation/model/task-name.ts';
import { groupsOf } from '../base/groups.ts';
import { compareNames } from '../base/name-order.ts';
import type { DataFate } from '../observe/data/disks.ts';
import { type DataIncident, returnOf, whereaboutsOf } from '../observe/data/incidents.ts';
import type { DataAccess } from '../observe/data/observer.ts';
import { type Message, msg } from './catalogue/message.ts';
import { list } from './phrases.ts';

/** The most incidents that are listed for one service. */
const maxIncidents = 4;

/** @param isPast false for a forecast. If true, the losses whose task has its data again are listed last. */
export function incidentSentences(incidents: readonly DataIncident[], isPast: boolean): readonly Message[] {
  return groupsOf(incidents, ({ access }) => access.service).flatMap((all) => {
    const returns = all.filter(({ kind }) => kind === 'back');
    const [current, earlier]: [Message[], Message[]] = [[], []];
    for (const incident of all) {
      if (isPast && incident.kind === 'loss' && returnOf(incident.access, returns)) {
        const { task, machine } = incident.loss;
        earlier.push(msg('ranWithoutData', taskName(task, machine), machine));
      } else current.push(sentenceOf(incident, isPast));
    }
    const more = all.length > maxIncidents ? [msg('moreIncidents', all.length - maxIncidents)] : [];
    return [...[...current, ...earlier].slice(0, maxIncidents), ...more];
  });
}

export function fateClause(access: DataAccess, dataFate: DataFate): Message {
  const { fate, place, machine } = whereaboutsOf(access, dataFate);
  return msg('dataFate', fate, place, machine);
}

function sentenceOf(incident: DataIncident, isPast: boolean): Message {
  const { access } = incident;
  switch (incident.kind) {
    case 'loss': {
      const { task, machine } = incident.loss;
      const start = msg('startsWithoutData', taskName(task, machine), machine, isPast);
      return msg('because', start, fateClause(access, incident.fate));
    }
    case 'back':
      return msg('backOnData', access.slot, access.machine, isPast);
    case 'gone':
      return msg('because', msg('dataIsGone', access.slot), fateClause(access, incident.fate));
    case 'writers': {
      const { writers, isOver } = incident;
      const tasks = groupsOf(
        writers.toSorted((a, b) => compareNames(a.slot, b.slot)),
        ({ slot }) => slot,
      ).map(([{ slot }, ...more]) => (more.length === 0 ? slot : msg('containersOf', more.length + 1, slot)));
      const machines = list([...new Set(writers.map(({ machine }) => machine))]);
      return msg('sentence', msg('twoWriters', list(tasks), access.source, machines, isPast && isOver));
    }
    case 'separate copies':
      return msg(
        'separateCopies',
        access.service,
        access.source,
        list(incident.machines),
        incident.beganEmpty,
      );
  }
}

// Reads the facts in the title of a report's entry, and looks for each of them in what the page shows. It reads only
// the words of the title and the page's state, so it shares no code with the search for a link's moment.

import { violationsIn } from '../../../../src/apps/web/property-view.ts';
import { dataStateOf } from '../../../../src/apps/web/replay-subjects.ts';
import { hasQuorum, type MachineViewModel } from '../../../../src/lab/observe/view-model/view-model.ts';
import type { Visit } from './visit.ts';

/** The words of a fact, and whether the page shows it. The arguments are the groups of the pattern. */
type Fact = readonly [RegExp, (page: Visit, ...groups: string[]) => boolean | undefined];

const machineStates: Readonly<Record<string, (machine: MachineViewModel) => boolean>> = {
  off: ({ truth }) => truth === 'off',
  rebooting: ({ truth }) => truth === 'off',
  frozen: ({ truth }) => truth === 'frozen',
  'cut off': ({ truth }) => truth === 'cut',
  'without a running engine': ({ truth }) => truth === 'stopped',
  drained: ({ availability }) => availability === 'drain',
  down: ({ belief }) => belief === 'down',
};

/** A finding of the stack check names a service without its stack. */
function serviceIn({ frame }: Visit, service: string) {
  return frame.picture?.services.find(({ name }) => name === service || name === `site_${service}`);
}

function hasViolated({ frame: { marks, now = 0 } }: Visit, property: string): boolean {
  return violationsIn(marks?.properties).some((each) => each.at <= now && each.property.includes(property));
}

function isShort(page: Visit, name: string): boolean {
  const { running = 0, wanted = 0 } = serviceIn(page, name) ?? {};
  return running < wanted;
}

function showsLostData({ trial, frame: { now = 0, picture }, machines }: Visit): boolean {
  const moment = { now, machines, services: picture?.services ?? [], hasHistory: true };
  const state = trial?.loss && dataStateOf(trial.loss, moment);
  return ['left behind', 'in old volume', 'gone'].includes(state?.is ?? '');
}

const facts: readonly Fact[] = [
  [
    /(\w+) runs (\d+) of (\d+) tasks/g,
    (page, name, running, wanted) =>
      serviceIn(page, name)?.running === Number(running) && serviceIn(page, name)?.wanted === Number(wanted),
  ],
  [
    new RegExp(
      `((?:(?:worker|manager)\\d(?:, | and )?)+)(?:, which)? (?:is|are) (${Object.keys(machineStates).join('|')})`,
      'g',
    ),
    ({ machines }, names, state) =>
      machines.filter(({ name }) => names.includes(name)).every((each) => machineStates[state]?.(each)),
  ],
  [
    /the old (\S+) (?:still runs|has not stopped yet) on (\w+)/g,
    ({ machines }, task, host) =>
      machines.find(({ name }) => name === host)?.tasks.some(({ name }) => name === task),
  ],
  [/(\w+)\.\d waits? for a node/g, (page, name) => serviceIn(page, name)?.pending !== undefined],
  [/no quorum|lose their quorum/g, ({ frame: { picture } }) => picture && !hasQuorum(picture)],
  [
    /electing a leader|elect a leader/g,
    ({ machines }) => !machines.some(({ leads, truth }) => leads && truth === 'on'),
  ],
  [/^"(.*)" does not hold/g, hasViolated],
  [/lacks the old data|^data is lost/g, (page) => hasViolated(page, 'keeps its data')],
  [/^a task (?:waits for a machine|is not restarted)/g, (page) => isShort(page, 'web')],
  [/^the outage outlasts its limit|^no outage is allowed/g, (page) => hasViolated(page, '')],
  // The findings of the stack check.
  [
    /: (\w+) (?:starts without|loses) its data/g,
    (page, name) => page.trial?.service === `site_${name}` && showsLostData(page),
  ],
  [/: (\w+) loses requests/g, (page, name) => hasViolated(page, `site_${name}`)],
  [
    /: (\w+) (?:may not come back|does not come back|never comes up|is down (?:while|until)|cannot move)/g,
    isShort,
  ],
  [/two containers of (\w+)/g, (page, name) => (serviceIn(page, name)?.running ?? 0) >= 2],
];

/** Returns each fact of a title, and whether the page shows it. */
export function factsIn(title: string, page: Visit): readonly { fact: string; isShown: boolean }[] {
  return facts.flatMap(([pattern, isShown]) =>
    Array.from(title.matchAll(pattern), ([fact, ...groups]) => ({
      fact,
      isShown: isShown(page, ...groups) === true,
    })),
  );
}

// `lab.explain` continues the replay of its previous call. That must save work, and change no explanation.

import { expect, test, vi } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/apps/library/create-lab.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { cases, inBothTiers } from '../../support/tiers.ts';

function labWithWeb(): CreatedLab {
  const lab = createLab({ managers: 3, workers: 2, seed: 1 });
  lab.docker('service create -q --name web --replicas 2 --constraint node.role==worker web:0');
  return lab;
}

/** How many steps all worlds take for one explanation. */
function stepsToExplain(lab: CreatedLab, subject: string): number {
  const step = vi.spyOn(World.prototype, 'step');
  lab.explain(subject);
  const count = step.mock.calls.length;
  step.mockRestore();
  return count;
}

test.each(['web', 'web.1'])(
  'the work to explain %s after an update does not grow with the run',
  (subject) => {
    const lab = labWithWeb();
    const steps = [1, 2, 3, 4, 5, 6].map((version) => {
      lab.docker(`service update -q --image web:${version} web`);
      return stepsToExplain(lab, subject);
    });
    const [, second = 0] = steps;
    expect(steps.at(-1)).toBeLessThan(1.2 * second);
  },
);

test('only the record of the last explained lab is kept', () => {
  const lab = labWithWeb();
  const first = stepsToExplain(lab, 'web');
  expect(stepsToExplain(lab, 'web')).toBeLessThan(first);
  labWithWeb().explain('web');
  expect(stepsToExplain(lab, 'web')).toBe(first);
});

test('an explanation that continues a replay equals one from the start of the run', inBothTiers, () => {
  const lab = labWithWeb();
  const changes = [
    () => lab.fork('deployed'),
    () => lab.crash('worker1'),
    () => lab.wait('3s'),
    () => lab.wait('30s'),
    () => lab.crash('worker2', 'manager1'),
    () => lab.wait('1m'),
    () => lab.restart('worker1', 'manager1'),
    () => lab.untilConverged(),
    () => lab.loadWorld(lab.save()),
    () => lab.docker('service update -d --constraint-add node.labels.disk==ssd web'),
    () => lab.wait('20s'),
    () => lab.loadWorld('deployed'),
    () => lab.docker('service update -q --image web:1 web'),
  ];
  const subjects = cases(['web', 'election'], ['web', 'web.1', 'election']);
  const moments = changes.map((change) => {
    change();
    return { copy: lab.clone(), continued: subjects.map((subject) => lab.explain(subject)) };
  });
  for (const { copy, continued } of moments)
    expect(continued).toEqual(subjects.map((subject) => copy.clone().explain(subject)));
});

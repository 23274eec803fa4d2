// Generates systems in which `web` shares a label key, and often nodes and a volume, with `db`. Then it plants one or
// two mistakes that affect `web`. The number of a system decides everything about it.

import { createHash } from 'node:crypto';
import { createLab, type Lab } from '../../../../src/index.ts';

/** Undefined if the mistakes have left no symptom. */
export function brokenSystem(number: number): Lab | undefined {
  let draws = 0;
  const below = (bound: number) =>
    createHash('sha256').update(`${number}/${draws++}`).digest().readUInt32BE() % bound;
  const pick = (...choices: readonly string[]) => choices[below(choices.length)] ?? '';
  const lab = createLab({ managers: below(4) === 0 ? 3 : 1, workers: 3, seed: number });
  const homes = ['worker1', 'worker2'].slice(0, 1 + below(2));
  const update = (flags: string) => lab.docker(`service update -d ${flags} web`);
  const changeNode = (flags: string) => lab.docker(`node update ${flags} ${pick(...homes)}`);

  for (const host of homes) lab.docker(`node update --label-add group=apps ${host}`);
  lab.docker('node update --label-add group=data worker3');
  lab.image('web:crash', { exits: { after: pick('1s', '8s', '40s'), code: 1 } });
  lab.image('web:sick', { health: 'never' });
  lab.image('web:typo', { pull: 'missing' });
  const volume = '--mount src=files,dst=/files';
  const replicas = `--replicas ${homes.length}`;
  const mode = pick(
    replicas,
    `${replicas} --replicas-max-per-node 1`,
    `${replicas} --update-order start-first`,
    '--mode global',
  );
  lab.docker(
    `service create -d --name web --constraint node.labels.group==apps ${mode} ${pick(volume, '')} web:1`,
  );
  lab.docker(
    `service create -d --name db --constraint node.labels.group==${pick('data', 'data', 'apps')} ${pick('', '--mode global')} --reserve-memory 3g ${volume} db:1`,
  );
  lab.untilConverged();

  const mistakes = [
    () => changeNode('--label-rm group'),
    () => changeNode('--label-add group=data'),
    () => changeNode('--availability drain'),
    () => lab.crash(pick(...homes)),
    () => lab.isolate(pick(...homes)),
    () => update('--image web:crash'),
    () => update(`--image web:${pick('sick', 'typo')}`),
    () => update('--reserve-memory 64g'),
    () =>
      update(
        `--constraint-add ${pick('node.labels.gruop==apps', 'node.role==workers', 'node.labels.disk==ssd')}`,
      ),
    () => update('--constraint-rm node.labels.group==apps --constraint-add node.labels.group==front'),
  ];
  for (let left = 1 + below(2); left > 0; left--) {
    mistakes.splice(below(mistakes.length), 1)[0]?.();
    lab.wait('60s');
    if (below(4) === 0) update(`--env-add DEBUG=${left}`);
    lab.wait('60s');
  }
  const isWell =
    lab.converged('web') &&
    lab.running('web').filter(({ image }) => image === 'web:1').length >= homes.length;
  return isWell ? undefined : lab;
}

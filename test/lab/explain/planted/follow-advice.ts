// Follows the first advice of an explanation as a user would, waits ten minutes, and judges the result. It uses only
// the lab object, and nothing of the trial that has approved the advice.

import type { Lab } from '../../../../src/index.ts';
import { withSubstitution } from '../../../support/substitution.ts';

type Explanation = ReturnType<Lab['explain']>;
type Suggestion = NonNullable<Explanation['suggestions']>[number];

/** `stated`: something remains, and the advice has said so. `manual`: it asks for files of the user. */
export type Verdict = 'passes' | 'stated' | 'fails' | 'harms' | 'manual' | 'no advice';

export function followAdvice(lab: Lab, subject: string, { suggestions = [] }: Explanation): Verdict {
  const alternative = suggestions.findIndex(
    ({ command }, i) => i > 0 && command?.includes('--force-new-cluster'),
  );
  const steps = alternative < 0 ? suggestions : suggestions.slice(0, alternative);
  const before = new Map(servicesOf(lab).map((name) => [name, nodesOf(lab, name)]));
  const homes = new Map(servicesOf(lab).map((name) => [name, dataNodesOf(lab, name)]));
  if (steps.some(({ text, command }) => text.startsWith('Copy ') || command?.startsWith('mkdir')))
    return 'manual';
  if (steps.filter((step) => paste(lab, step)).length === 0) return 'no advice';

  const isService = before.has(subject);
  const taskIds = () =>
    isService
      ? lab
          .running(subject)
          .map(({ id }) => id)
          .join()
      : '';
  lab.wait('4m');
  const earlier = taskIds();
  lab.wait('6m');

  const says = (pattern: RegExp) => steps.some(({ text }) => pattern.test(text));
  const harmed = [...before].flatMap(([name, nodes]) => {
    const [now, home = []] = [nodesOf(lab, name), homes.get(name)];
    const hasLostData = now.length > 0 && home.length > 0 && !now.some((node) => home.includes(node));
    return hasLostData || (name !== subject && now.length < nodes.length) ? name : [];
  });
  if (harmed.length > 0) return 'harms';
  const again = lab.explain(subject);
  const hasProblem = again.suggestions?.some(({ text }) => !/^(Rebalance|Each remedy|To avoid)/.test(text));
  const isWell = isService
    ? lab.converged(subject) && earlier !== '' && taskIds() === earlier
    : lab.leader() !== undefined &&
      lab.nodes().every(({ name, status }) => name !== subject || status === 'ready');
  if (!isWell || hasProblem) return says(/^(Even then|If the race)/) ? 'stated' : 'fails';
  return 'passes';
}

function servicesOf(lab: Lab): readonly string[] {
  return lab.status().services.map(({ name }) => name);
}

/** The machines of the tasks that run, and that the managers have not replaced. */
function nodesOf(lab: Lab, service: string): readonly string[] {
  const alive = lab.alive(service).map(({ id }) => id);
  return lab
    .tasks(service)
    .flatMap(({ id, desired, node }) => (desired === 'running' && alive.includes(id) ? node : []));
}

/** The machines on which a service with a volume runs, or else has run. */
function dataNodesOf(lab: Lab, service: string): readonly string[] {
  if (lab.inspect(service).spec.task.container.mounts.length === 0) return [];
  const running = nodesOf(lab, service);
  return running.length > 0 ? running : lab.tasks(service).flatMap(({ node }) => node || []);
}

/** @returns whether the suggestion asks for an action */
function paste(lab: Lab, { text, command, host }: Suggestion): boolean {
  if (command !== undefined) {
    for (const part of withSubstitution(lab, command).split(' && ')) {
      const line = part.replace(/^docker /, '').replace(/^service \w+/, '$& -d');
      const stdin = line === 'swarm unlock' ? lab.atLeader().docker('swarm unlock-key -q') : undefined;
      if (part.startsWith('sleep ')) lab.wait('30s');
      else if (part.startsWith('lab node add ')) lab.addMachine(part.split(' ')[3] ?? '', { role: 'worker' });
      else lab.rejection(() => lab.at(host ?? lab.untilLeader()).docker(line, stdin ? { stdin } : {}));
    }
    return true;
  }
  const actions = [...text.matchAll(/(Restart|Resume|Repair|Open) ([^.]*)\./g)];
  for (const [, verb, rest = ''] of actions) {
    const hosts = rest.match(/(manager|worker)\d/g) ?? [];
    if (verb === 'Repair') lab.heal();
    for (const machine of hosts) {
      if (verb === 'Restart') lab.restart(machine);
      else if (verb === 'Resume') lab.resume(machine);
      else lab.openPort(machine, rest.split(' ')[0] ?? '');
    }
  }
  return actions.length > 0;
}

// Remedies for a task whose machine lacks the source of a bind mount. An empty directory would let it start, but must
// never take the place of data or of a file.

import { isJob } from '../../../simulation/model/job.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { quoted } from '../../base/shell-words.ts';
import { pathInput } from '../../fixes/machine-remedies.ts';
import { holdersOfPath } from '../../observe/cause/lacks.ts';
import { msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { forceUpdate } from '../future/steps.ts';
import { type RemedyStep, testedRemedy } from '../future/trial.ts';
import { tasksThatRan } from '../placement/home-nodes.ts';
import { nodeRepairs } from '../placement/remedies.ts';
import type { RunRecord } from '../record.ts';

/** @param isFinal whether the restart policy allows no further task */
export function missingSourceRemedy(
  record: RunRecord,
  task: Task,
  path: string,
  isFinal: boolean,
): readonly PrintedStep[] | undefined {
  const host = record.nodeName(task.nodeId);
  const { mounts } = task.spec.container;
  const mount = mounts.find(({ source }) => source === path);
  const earlier = tasksThatRan(record, task.serviceId).at(-1);
  const holders = holdersOfPath(record.swarm, path).filter((name) => name !== host);
  const holder = holders.find((name) => name === (earlier && record.nodeName(earlier.nodeId))) ?? holders[0];
  const provide = providePath(path, host, holder, mount, earlier);
  const home = holder === undefined ? undefined : record.state()?.get('node', record.nodeId(holder) ?? '');
  const service = record.state()?.get('service', task.serviceId);
  if (isFinal) {
    const force = service && !isJob(service.spec.mode) ? forceUpdate(record, service) : undefined;
    return force && testedRemedy(record, [force, [provide, force]], { serviceId: task.serviceId });
  }
  const repairs = home && service ? nodeRepairs(record, service, [home]) : [];
  return testedRemedy(record, [...repairs, provide], { serviceId: task.serviceId });
}

function providePath(
  path: string,
  host: string,
  holder: string | undefined,
  mount: Mount | undefined,
  earlier: Task | undefined,
): RemedyStep {
  const copy = { copies: path, inputs: [pathInput(host, path)] };
  if (holder !== undefined) return { ...copy, text: msg('copySource', path, holder, host) };
  const hadData = earlier?.spec.container.mounts.some(({ target }) => target === mount?.target);
  if (hadData || (mount !== undefined && needsContent(mount)))
    return { ...copy, text: msg('provideSource', path, host) };
  return { text: msg('createDirectory'), command: `mkdir -p ${quoted(path)}`, host };
}

/** Whether a mount needs real content: it is read-only, looks like a file, or is mounted in a system directory. */
function needsContent({ source, target, readOnly }: Mount): boolean {
  const isFileName = (path: string) => /(\.[^/]+|file)$/.test(path);
  return readOnly || isFileName(source) || isFileName(target) || /^\/(etc|dev|run|var\/run)\//.test(target);
}

// Explains a manager that has stopped reporting its tasks (R-R243), for a question about that node, or about a
// service or task that it holds up.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Silence } from '../../observe/cause/cause.ts';
import { findUnreported, silenceOf } from '../../observe/cause/silence.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { restoreHosts } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { disruptionSince } from '../origins/disruptions.ts';
import { linkAt } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';

/** How long after the leader's loss an agent can still have its session: a heartbeat period and a call's timeout. */
const lossWindow = 11 * second;

export function explainSilentNode(record: RunRecord, host: string): Draft | undefined {
  const silence = silenceOf(record.swarm, host);
  const line = silence && msg('readyButSilent', host, silence.oldLeader);
  return silence && line && explainSilence(record, silence, host, line);
}

export function explainUnreportedTask(record: RunRecord, task: Task): Draft | undefined {
  const state = record.state();
  const service = state?.get('service', task.serviceId);
  const found = state && service && findUnreported({ swarm: record.swarm, state, service }, [task]);
  if (found === undefined) return undefined;
  const line = msg('taskUnreported', found.name, found.hasEnded, found.machine);
  return explainSilence(record, found, found.name, line, task.serviceId);
}

/** @param serviceId the service that a fix must also repair */
export function explainSilence(
  record: RunRecord,
  { machine, oldLeader }: Silence,
  subject: string,
  line: Message,
  serviceId?: string,
): Draft {
  // The last report is the stuck one, because the agent sends no further report meanwhile.
  const sent = record.events.findLast(
    ({ body }) =>
      body.kind === 'call' && body.call.method === 'dispatcher.report' && body.route[0] === machine,
  );
  // Search the history of both machines: the fault may be repaired by now, and may have hit either one.
  const since = (sent?.at ?? 0) - lossWindow;
  const [loss] = [oldLeader, machine].flatMap(
    (host) => disruptionSince(record, host, record.last.seq, since) ?? [],
  );
  const isMet = (world: SwarmWorld): boolean => {
    const memory = world.stateOf(machine);
    return memory?.role === 'node' && memory.agent !== undefined && memory.agent.stuckReport === undefined;
  };
  const restart = { text: msg('restartEngine', machine), command: 'systemctl restart docker', host: machine };
  const fixes = [restart, restoreHosts(record, [oldLeader])];
  return {
    subject,
    line,
    chain: chainOf([
      ...(loss ? [loss.link] : []),
      ...(sent ? [linkAt(sent, machine, msg('sendsStuckReport', machine, oldLeader))] : []),
      linkAt(record.last, machine, msg('holdsReports', machine)),
    ]),
    rule: sourceRule('R-R243', msg('ruleSilentManager')),
    youCan: [
      ...(testedRemedy(record, fixes, { serviceId, isMet }) ?? []),
      { text: msg('avoidSilentManager') },
    ],
  };
}

// Explains a request that was refused: by its container, or by a node without a task for a port in host mode.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import { duration, fitLine } from '../phrases.ts';
import { type Note, type RunRecord, stateOf } from '../record.ts';
import { refusalText } from '../refusal-text.ts';
import { pastCausesOf } from './past-causes.ts';
import type { Request } from './recorded-requests.ts';

type Refusal = Extract<Note['note'], { readonly kind: 'container.refused' }>;

/**
 * Explains why a container has refused a request. Returns undefined if no container has.
 * @param outcome the start of the summary line, which says how the request ended
 */
export function explainRefusal(
  record: RunRecord,
  request: Request,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule' | 'ifOnly' | 'youCan'> | undefined {
  const { ended, ending, time = 0 } = request;
  if (ending.kind !== 'refused') return undefined;
  const causes = new Set<number>();
  for (
    let event = record.eventOf(ended.seq);
    event.at >= ended.at - time;
    event = record.eventOf(event.cause)
  ) {
    causes.add(event.seq);
    if (event.cause === 0) break;
  }
  const refused = record.notes.findLast(
    ({ note, seq }) => note.kind === 'container.refused' && causes.has(seq),
  );
  if (refused?.note.kind !== 'container.refused') return undefined;
  const { note } = refused;
  const name = record.taskNameOf(note.container);
  const known = note.closed && refusalText(record.imageOf(note.container), note.closed);
  const reason = known?.clause ?? msg('notListening', name, note.reason);
  // Find the cause of a stop by replaying the run, because the managers may not have recorded the stop yet.
  const past = note.reason === 'stopped' ? pastCausesOf(record, request) : undefined;
  return {
    line: fitLine(msg('because', outcome, reason), msg('sentence', reason)),
    chain: [...(past?.chain ?? []), ...reasonLinks(record, refused, note, name)],
    rule: sourceRule('R-O8', msg('ruleRunningIsNotListening')),
    ...(known && { youCan: known.remedies.map((text) => ({ text })) }),
    ...(past?.ifOnly && { ifOnly: past.ifOnly }),
  };
}

/**
 * Explains a request to a host-mode port on a node without a task of the service, while other nodes had tasks. Returns
 * undefined for any other request.
 */
export function explainHostMode(
  record: RunRecord,
  { ended, ending, target }: Request,
  service: Service | undefined,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule'> | undefined {
  if (ending.kind !== 'refused' || target.kind !== 'port' || service === undefined) return undefined;
  const tasks = (stateOf(record.worldAfter(ended.seq))?.tasksOfService(service.id) ?? []).filter(
    ({ desiredState, endpoint }) =>
      desiredState <= TaskState.Running &&
      endpoint?.ports.some((port) => port.publishMode === 'host' && port.publishedPort === target.port),
  );
  const [task] = tasks;
  // A task without a node may be the one that is missing here.
  const isHere = ({ nodeId }: Task) => nodeId === '' || nodeId === record.nodeId(target.host);
  if (task === undefined || tasks.some(isHere)) return undefined;
  const reason = msg('noTaskInHostMode', target.host);
  return {
    line: fitLine(msg('because', outcome, reason), msg('sentence', outcome)),
    chain: specLinks(record, task).slice(0, 1),
    rule: sourceRule('R-N22', msg('ruleHostMode')),
  };
}

function reasonLinks(
  record: RunRecord,
  at: Note,
  { container, reason, listensAfter }: Refusal,
  name: string,
): readonly ChainLink[] {
  const task = record.taskOf(container);
  const image = shortImage(record.imageOf(container));
  const byImage = (sentence: Message): readonly ChainLink[] => [
    ...(task === undefined ? [] : specLinks(record, task).slice(0, 1)),
    { ...linkAt(at, name, sentence), root: 'image' },
  ];
  switch (reason) {
    case 'loopback':
      return byImage(msg('imageListensOnLoopback', name, image));
    case 'starting':
      return byImage(msg('imageListensLate', name, image, duration(listensAfter)));
    case 'dependency':
      return byImage(msg('imageWaitsForDependency', name, image));
    case 'port':
      return byImage(msg('imageListensElsewhere', name, image));
    case 'no-server':
      return byImage(msg('imageRunsNoServer', name, image));
    case 'stopped':
      return [];
  }
}

// Explains a response with an error status from a container whose image is set to fail requests.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { runningContainers } from '../origins/availability.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import type { RunRecord } from '../record.ts';
import type { Request } from './recorded-requests.ts';

/**
 * Returns the explanation. Undefined if the responder's image fails no requests, or if the error may come from a
 * service that the responder depends on.
 * @param outcome the start of the summary line, which says how the request ended
 */
export function explainErrorResponse(
  record: RunRecord,
  { ended, ending }: Request,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule'> | undefined {
  if (ending.kind !== 'response') return undefined;
  const past = record.worldAfter(ended.seq);
  const responders = runningContainers(past).filter(({ task }) => taskName(task) === ending.by.name);
  for (const { task, container } of responders) {
    const { serves, needs } = container.behaviour;
    const percent = serves?.fails === undefined ? 0 : (100 * serves.fails.num) / serves.fails.den;
    if (percent === 0 || (needs !== undefined && percent < 100)) continue;
    const name = record.taskName(task);
    const image = shortImage(task.spec.container.image);
    return {
      line: msg('because', outcome, msg('imageIsFaulty')),
      chain: [
        ...specLinks(record, task),
        { ...linkAt(ended, name, msg('imageFailsRequests', name, image, percent)), root: 'image' },
      ],
      rule: sourceRule('R-N5', msg('ruleErrorsAreNotSeen')),
    };
  }
  return undefined;
}

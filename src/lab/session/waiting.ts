// Describes why commands such as `docker service update` are still waiting for a service to converge. The
// text appears in `lab explain`, and in the error for a timeout or a run limit.

import { type Catalogue, english } from '../explain/catalogue/english.ts';
import { render } from '../explain/catalogue/message.ts';
import { waitText } from '../explain/cause-text.ts';
import { causeOf } from '../observe/cause/cause-of.ts';
import type { Session } from './session.ts';

/**
 * Returns one sentence for each waiting command.
 * @param service unless empty, selects the commands that wait for this service
 */
export function waitingTexts(
  { commands, swarm }: Session,
  catalogue: Catalogue = english,
  service = '',
): readonly string[] {
  return commands.waiting
    .filter((command) => service === '' || command.service === service)
    .map((command) => {
      const hosts = command.lostNodes.map(
        (id) => swarm.state()?.get('node', id)?.description?.hostname ?? id,
      );
      return render(waitText(command, hosts, causeOf(swarm, { service: command.service })), catalogue);
    });
}

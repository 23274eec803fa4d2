// Says why a well-known image exits or refuses connections, what to change, and how to get a stand-in.

import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { ClosedPort, StartRefusal } from '../../simulation/model/images/refusals.ts';
import { type Message, msg } from './catalogue/message.ts';

export interface RefusalText {
  readonly clause: Message;
  readonly remedies: readonly Message[];
}

export function refusalText(reference: string, refusal: StartRefusal | ClosedPort): RefusalText {
  const image = shortImage(reference);
  const [clause, remedy] =
    'port' in refusal
      ? [msg('whyPortIsClosed', image, refusal), msg('howPortOpens', refusal)]
      : [msg('whyImageExits', image, refusal), msg('howImageStarts', refusal)];
  return { clause, remedies: [msg('remedySentence', remedy), msg('orStandIn', image)] };
}

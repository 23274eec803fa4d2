// The price of a repair in English.

import { formatDuration } from '../../../../simulation/model/duration.ts';
import type { Price } from '../../price.ts';
import { type Sentence, text } from '../sentence.ts';

export function priceText(price: Price): Sentence {
  switch (price.kind) {
    case 'firewall open':
      return text`${price.machine} is unprotected: its firewall no longer blocks the ports that nobody asked for. One rule for the missing port is enough.`;
    case 'autolock off':
      return text`Autolock is off, so anyone with the disk of a manager can read the swarm's secrets.`;
    case 'single manager':
      return text`Only one manager is left, and the swarm does not survive its failure. Add two more.`;
    case 'manager added':
      return text`${price.machine} is a manager now: it holds every secret, and counts for the quorum.`;
    case 'machine added':
      return text`${price.machine} is one more machine to pay for and to maintain.`;
    case 'node given up':
      return text`${price.machine} takes no new tasks, so the swarm has less room for the next failure.`;
    case 'label added':
      return text`${price.machine} has the label ${price.label} now, but a label does not give a machine what it names.`;
    case 'constraint removed':
      return text`${price.service} has lost the constraint ${price.constraint}, so it may run on machines that were ruled out for a reason.`;
    case 'single machine':
      return text`All replicas of ${price.service} run on ${price.machine}, so one failure stops them all.`;
    case 'replicas may share':
      return text`Two replicas of ${price.service} may now share a machine, and fail together.`;
    case 'fewer replicas':
      return text`${price.service} has fewer replicas to carry its load.`;
    case 'reservation removed':
      return text`${price.service} reserves nothing, so the scheduler may put it on a machine that is full.`;
    case 'stop first':
      return text`Updates of ${price.service} now stop a replica before its replacement runs.`;
    case 'no digest':
      return text`The registry has not confirmed the image of ${price.service}, which has no digest. A node that lacks it may get another version, or none.`;
    case 'may leave its data':
      return text`No constraint keeps ${price.service} with its volume, so its next task may start without the data.`;
    case 'slower check':
      return text`The health check of ${price.service} needs ${formatDuration(price.to)} to notice a dead program, instead of ${formatDuration(price.from)}.`;
    case 'port published':
      return text`Port ${price.port} of ${price.service} is now open to clients outside the swarm.`;
    case 'host port':
      return text`Port ${price.port} of ${price.service} is in host mode, so a machine without a task refuses requests.`;
    case 'mesh port':
      return text`${price.service} no longer sees the addresses of its clients, because port ${price.port} goes through the routing mesh.`;
  }
}

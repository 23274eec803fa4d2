// The trade-off of a repair in English.

import { formatDuration } from '../../../../simulation/model/duration.ts';
import type { TradeOff } from '../../trade-offs.ts';
import { type Sentence, text } from '../sentence.ts';

export function tradeOffText(tradeOff: TradeOff): Sentence {
  switch (tradeOff.kind) {
    case 'firewall open':
      return text`${tradeOff.machine} is unprotected: its firewall no longer blocks the ports that nobody asked for. One rule for the missing port is enough.`;
    case 'autolock off':
      return text`Autolock is off, so anyone with the disk of a manager can read the swarm's secrets.`;
    case 'single manager':
      return text`Only one manager is left, and the swarm does not survive its failure. Add two more.`;
    case 'manager added':
      return text`${tradeOff.machine} is a manager now: it holds every secret, and counts for the quorum.`;
    case 'machine added':
      return text`${tradeOff.machine} is one more machine to pay for and to maintain.`;
    case 'node given up':
      return text`${tradeOff.machine} takes no new tasks, so the swarm has less room for the next failure.`;
    case 'label added':
      return text`${tradeOff.machine} has the label ${tradeOff.label} now, but a label does not give a machine what it names.`;
    case 'constraint removed':
      return text`${tradeOff.service} has lost the constraint ${tradeOff.constraint}, so it may run on machines that were ruled out for a reason.`;
    case 'single machine':
      return text`All replicas of ${tradeOff.service} run on ${tradeOff.machine}, so one failure stops them all.`;
    case 'replicas may share':
      return text`Two replicas of ${tradeOff.service} may now share a machine, and fail together.`;
    case 'fewer replicas':
      return text`${tradeOff.service} has fewer replicas to carry its load.`;
    case 'reservation removed':
      return text`${tradeOff.service} reserves nothing, so the scheduler may put it on a machine that is full.`;
    case 'stop first':
      return text`Updates of ${tradeOff.service} now stop a replica before its replacement runs.`;
    case 'no digest':
      return text`The registry has not confirmed the image of ${tradeOff.service}, which has no digest. A node that lacks it may get another version, or none.`;
    case 'may leave its data':
      return text`No constraint keeps ${tradeOff.service} with its volume, so its next task may start without the data.`;
    case 'slower check':
      return text`The health check of ${tradeOff.service} needs ${formatDuration(tradeOff.to)} to notice a dead program, instead of ${formatDuration(tradeOff.from)}.`;
    case 'port published':
      return text`Port ${tradeOff.port} of ${tradeOff.service} is now open to clients outside the swarm.`;
    case 'host port':
      return text`Port ${tradeOff.port} of ${tradeOff.service} is in host mode, so a machine without a task refuses requests.`;
    case 'mesh port':
      return text`${tradeOff.service} no longer sees the addresses of its clients, because port ${tradeOff.port} goes through the routing mesh.`;
  }
}

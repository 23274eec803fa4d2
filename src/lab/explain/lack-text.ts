// Describes what the machine of a failed task lacks: a mounted path, credentials, an image or memory. It also says
// which other machines have it. observe/cause/lacks.ts finds these facts.

import { shortImage } from '../../simulation/docker/output/tasks.ts';
import { formatBytes } from '../../simulation/model/encoding/size.ts';
import type { Task } from '../../simulation/model/objects.ts';
import type { Lack } from '../observe/cause/lacks.ts';
import { type Message, msg } from './catalogue/message.ts';
import { list } from './phrases.ts';

/** A clause that says what is missing. @param who how the clause refers to the task: by its name or by its image */
export function lackClause(lack: Lack, { spec }: Task, who: string | Message): Message {
  const image = shortImage(spec.container.image);
  switch (lack.kind) {
    case 'path':
      return msg('lacksPath', lack.machine, lack.path, who);
    case 'credentials':
      return msg('lacksCredentials', lack.machine, image);
    case 'image':
      return lack.unpushed
        ? msg('neverPushed', lack.unpushed.name, list(lack.unpushed.machines, 2))
        : msg('lacksImage', lack.machine, image);
    case 'push':
      return msg('notInOwnRegistry', image);
    case 'memory':
      return msg('lacksMemory', lack.machine, who);
  }
}

export function lackDetails(lack: Lack, { spec }: Task): readonly Message[] {
  if (lack.kind === 'memory') return memoryDetails(lack);
  const { holders } = lack;
  const heldBy = (what: string): Message => msg('heldBy', list(holders), holders.length, what);
  switch (lack.kind) {
    case 'path':
      // The machine may have got the path since the task failed.
      return holders.includes(lack.machine) ? [] : [heldBy(lack.path)];
    case 'credentials':
      return [heldBy(shortImage(spec.container.image)), msg('loginStaysLocal')];
    case 'image':
      return lack.unpushed ? [] : [heldBy(shortImage(spec.container.image))];
    case 'push':
      return [msg('pushOrDeclare', shortImage(spec.container.image))];
  }
}

function memoryDetails({ machine, bytes, users }: Lack & { kind: 'memory' }): readonly Message[] {
  const needed = users.reduce((sum, each) => sum + each.bytes, 0);
  // The tasks that had filled the machine may have left since.
  if (needed <= bytes) return [];
  const names = users.map(({ name }) => name);
  const moved = users.flatMap(({ name, earlier }) =>
    earlier ? msg('movedFrom', name, earlier.machine) : [],
  );
  const unreserved = users.filter((each) => each.task.spec.reservations.memoryBytes < each.bytes);
  const services = [...new Set(unreserved.map(({ task }) => task.serviceAnnotations.name))];
  return [
    msg('memoryNeeded', list(names), names.length, formatBytes(needed), machine, formatBytes(bytes)),
    ...moved.slice(0, 2),
    ...(services.length > 0 ? [msg('reserveTooLittle', list(services), services.length)] : []),
  ];
}

// English messages that say why a well-known image exits or refuses a connection, and what to change. The container's
// log, `lab explain` and the stack check all use them.

import type { ClosedPort, StartRefusal } from './refusals.ts';

export function parentPath(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

export const refusalTexts = {
  whyImageExits: (image: string, { reason, refuses, requires, isOnlyWithoutData }: StartRefusal): string =>
    ({
      missing: `${image} exits without ${requires[0]}${isOnlyWithoutData ? ', unless it has data already' : ''}`,
      'missing secret': `${image} cannot read the secret that ${refuses[0]} names`,
      removed: `${image} no longer accepts ${refuses.join(', ')}`,
      'version 1': `${image} is version 2 or later, and exits with options of version 1: ${refuses.join(', ')}`,
      'other provider': `${image} exits with ${refuses[0]}, which is an option of another major version`,
      'other version': `${image} cannot open the data that version ${refuses[0]} has written`,
      locked: `${image} cannot lock ${refuses[0]}, because another server on its machine uses the same data`,
      'root user': `${image} does not create its data with ${refuses[0]}`,
      'also in a file': `${image} accepts ${refuses[0]} or ${refuses[0]}_FILE, but not both`,
      unpaired: `${image} accepts ${refuses.join(', ')} only together with ${requires[0]}`,
      'old data directory': `${image} refuses a mount at ${refuses[0]}, where versions before 18 kept their data`,
    })[reason],
  howImageStarts: ({ reason, refuses, requires }: StartRefusal): string =>
    ({
      missing: `set ${requires.length > 1 ? 'one of ' : ''}${requires.join(', ')}`,
      'missing secret': `give the service that secret, or correct the path in ${refuses[0]}`,
      removed: `remove ${refuses.join(', ')}, and use what this version has instead, such as its settings file`,
      'version 1':
        'give Traefik the tag of the version that its options and labels are written for, or convert them',
      'other provider':
        'use --providers.docker.swarmMode with Traefik 2, and --providers.swarm with Traefik 3',
      'other version': `go back to version ${refuses[0]}, and then upgrade the data as the server's manual says, or restore a dump into a new volume`,
      locked: 'run one server on each volume, and update it with the order stop-first',
      'root user': `remove ${refuses[0]}, or name another user. root exists anyway`,
      'also in a file': `remove ${refuses.join(', ')}, and keep the variable that ends in _FILE`,
      unpaired: `set ${requires[0]}, or remove ${refuses.join(', ')}`,
      'old data directory': `if the mount has data, give the image the tag of the version that wrote it. Otherwise mount it at ${parentPath(refuses[0] ?? '')}`,
    })[reason],
  whyPortIsClosed: (image: string, { port, open }: ClosedPort): string =>
    `${image} listens on port ${open.join(', ')}, and not on ${port}`,
  howPortOpens: ({ open }: ClosedPort): string =>
    `use ${open.length > 1 ? 'one of ' : ''}${open.join(', ')} as the target port`,
  remedySentence: (remedy: string): string => `${remedy.charAt(0).toUpperCase()}${remedy.slice(1)}.`,
  orStandIn: (image: string): string =>
    `For a stand-in that always runs, describe the image before you create the container or service: \`lab image ${image}\`.`,
};

// Flags shared by the volume commands.

import { type Flag, string } from './command-line/flag.ts';

/** `--availability` of the commands that create and update cluster volumes. */
export const availabilityFlag: Flag = {
  name: 'availability',
  kind: string,
  usage: 'Cluster Volume availability ("active", "pause", "drain")',
  defaultValue: 'active',
  version: '1.42',
  swarm: 'manager',
};

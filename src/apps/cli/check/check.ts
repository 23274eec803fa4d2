// `swarmlab check`: picks the stack check, a campaign or the self-test by the type of the file.

import { isProject } from '../../../tools/project/load/files.ts';
import { type CampaignFlags, campaignCommand } from '../campaign/campaign.ts';
import { type StackFlags, stackCommand, swarmCommand } from './stack.ts';

export type CheckFlags = CampaignFlags & StackFlags;

/** Whether the command line asks for the check of a stack or swarm, as opposed to a campaign. */
export function isStackCheck(file: string | undefined, { swarm, composeFile }: StackFlags): boolean {
  return file === undefined ? (swarm ?? composeFile) !== undefined : file === '-' || isProject(file);
}

/**
 * @param file a stack file, or the workload of a campaign; without one, swarms are generated
 * @returns the exit code
 */
export async function checkCommand(file: string | undefined, flags: CheckFlags): Promise<number> {
  const [first = file, ...overrides] = flags.composeFile ?? [];
  if (first === undefined && flags.swarm !== undefined) return await swarmCommand(flags.swarm, flags);
  if (first !== undefined && isStackCheck(file, flags))
    return await stackCommand([first, ...overrides], flags);
  return await campaignCommand(file, { ...flags, swarm: undefined, name: undefined, envFile: undefined });
}

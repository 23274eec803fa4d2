// `swarmlab check`: picks the stack check, a campaign or the self-test by the type of the file.

import { printError } from '../../../tools/io/output.ts';
import { isProject } from '../../../tools/project/load/files.ts';
import { campaignCommand } from '../campaign/campaign.ts';
import type { CampaignFlags } from '../campaign/flags.ts';
import { selfTestCommand } from '../self-test/self-test.ts';
import { type StackFlags, stackCommand, swarmCommand } from './stack.ts';

export type CheckFlags = Omit<CampaignFlags, 'failOn'> & StackFlags;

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
  const failOn = flags.failOn === 'caveat' ? flags.failOn : undefined;
  if (failOn !== flags.failOn)
    printError(`warning: --fail-on ${flags.failOn} applies only to stack files and is ignored`);
  const campaignFlags = { ...flags, failOn, swarm: undefined, name: undefined, envFile: undefined };
  return await (file === undefined ? selfTestCommand(campaignFlags) : campaignCommand(file, campaignFlags));
}

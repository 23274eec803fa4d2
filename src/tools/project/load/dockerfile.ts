// Reads the base image, the health check and the programs of an image from its Dockerfile.

import {
  type Dockerfile,
  type Instruction,
  parseDockerfile,
} from '../../../simulation/engine/build/dockerfile.ts';
import { expandWord, splitWords } from '../../../simulation/engine/build/words.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import type { ImageSettings } from '../../../simulation/model/images/image-profile.ts';

interface Stage extends Pick<ImageSettings, 'base' | 'hasHealthCheck' | 'programs'> {
  readonly name: string | undefined;
}

/**
 * @param target the stage to build; empty for the last one
 * @returns undefined if there is no such stage, or the builder would reject the file
 */
export function readDockerfile(text: string, target: string): ImageSettings | undefined {
  const stages = attempt(ParseFailure, () => stagesOf(parseDockerfile(text))) ?? [];
  const stage = target === '' ? stages.at(-1) : stageCalled(target, stages);
  if (stage === undefined) return undefined;
  const { name, ...settings } = stage;
  return settings.base === 'scratch' ? { hasHealthCheck: false, ...settings } : settings;
}

function stagesOf({ instructions, escapeCharacter }: Dockerfile): readonly Stage[] {
  const stages: Stage[] = [];
  const globals = new Map<string, string>();
  for (const instruction of instructions) {
    const words = splitWords(instruction.argument, escapeCharacter);
    const current = stages.at(-1);
    if (instruction.keyword === 'FROM') {
      const [image = '', , name] = words;
      const base = expandWord(image, globals, escapeCharacter);
      stages.push({ ...(stageCalled(base, stages) ?? { base }), name: name?.toLowerCase() });
    } else if (current !== undefined) {
      stages[stages.length - 1] = withInstruction(current, instruction);
    } else if (instruction.keyword === 'ARG') {
      for (const [name = '', value = ''] of words.map((word) => word.split(/=(.*)/s)))
        globals.set(name, expandWord(value, globals, escapeCharacter));
    }
  }
  return stages;
}

function withInstruction(stage: Stage, { keyword, argument }: Instruction): Stage {
  if (keyword === 'HEALTHCHECK') return { ...stage, hasHealthCheck: argument.toUpperCase() !== 'NONE' };
  if (keyword !== 'CMD' && keyword !== 'ENTRYPOINT') return stage;
  const [path = ''] = /[^\s"'[\],]+/.exec(argument) ?? [];
  // A first word that starts with a dash is an option for the entrypoint, not a program.
  const program = path === '' || path.startsWith('-') ? [] : path.split('/').slice(-1);
  return { ...stage, programs: [...(stage.programs ?? []), ...program] };
}

function stageCalled(name: string, stages: readonly Stage[]): Stage | undefined {
  return stages.findLast((stage) => stage.name === name.toLowerCase());
}

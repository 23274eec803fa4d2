// What a Dockerfile says about the image that it builds.

import { DockerfileParser, From } from 'dockerfile-ast';
import type { ImageSettings } from '../services/images.ts';

interface Stage extends Pick<ImageSettings, 'base' | 'hasHealthCheck' | 'programs'> {
  readonly name: string | undefined;
}

/**
 * @param target the stage to build; empty for the last one
 * @returns undefined if there is no such stage
 */
export function readDockerfile(text: string, target: string): ImageSettings | undefined {
  const dockerfile = DockerfileParser.parse(text);
  const stages: Stage[] = [];
  const named = (name: string): Stage | undefined =>
    stages.findLast((stage) => stage.name === name.toLowerCase());
  for (const instruction of dockerfile.getInstructions()) {
    if (instruction instanceof From) {
      const base = instruction.getExpandedArguments()[0]?.getValue() ?? '';
      stages.push({ ...(named(base) ?? { base }), name: instruction.getBuildStage()?.toLowerCase() });
    } else if (instruction.getKeyword() === 'HEALTHCHECK') {
      const stage = stages.pop();
      const hasHealthCheck = instruction.getArguments()[0]?.getValue().toUpperCase() !== 'NONE';
      if (stage !== undefined) stages.push({ ...stage, hasHealthCheck });
    } else if (['CMD', 'ENTRYPOINT'].includes(instruction.getKeyword())) {
      const stage = stages.pop();
      const [path = ''] = /[^\s"'[\],]+/.exec(instruction.getArgumentsContent() ?? '') ?? [];
      // Options are for the entrypoint.
      const program = path === '' || path.startsWith('-') ? [] : path.split('/').slice(-1);
      if (stage !== undefined) stages.push({ ...stage, programs: [...(stage.programs ?? []), ...program] });
    }
  }
  const stage = target === '' ? stages.at(-1) : named(target);
  if (stage === undefined) return undefined;
  const { name, ...settings } = stage;
  return settings.base === 'scratch' ? { hasHealthCheck: false, ...settings } : settings;
}

// Why a condition of a goal fails, as far as `lab explain` knows.

import { chinese } from '../../lab/explain/catalogue/chinese.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { explainIn } from '../../lab/explain/explain.ts';
import { RunRecord } from '../../lab/explain/record.ts';
import { typedCommands } from '../../lab/explain/typed-commands.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Language } from './lesson.ts';

/** The summary and the last cause of a service that the condition names, if it runs fewer tasks than it should. */
export function reasonFor(
  condition: string,
  { swarm, story }: Session,
  language: Language,
): string | undefined {
  const words = condition.match(/[\w-]+/g) ?? [];
  const service = swarm
    .state()
    ?.list('service')
    .find(({ spec: { name, mode } }) => {
      const wanted = mode.kind === 'replicated' ? mode.replicas : 1;
      return words.some((word) => word === name) && ContainerTracker.of(swarm).count(name).healthy < wanted;
    });
  if (service === undefined) return undefined;
  const record = RunRecord.of(swarm.world, typedCommands(story));
  const catalogue = { en: english, zh: chinese }[language];
  const { line, chain } = explainIn(record, service.spec.name, catalogue);
  return catalogue.sentences([line, chain.at(-1)?.sentence ?? '']);
}

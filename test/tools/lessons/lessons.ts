// Small lessons for tests, and a player that a test can type at.

import { createHost } from '../../../src/tools/lessons/host.ts';
import type { Lesson, Position } from '../../../src/tools/lessons/lesson.ts';
import { LessonPlayer, type OpenOptions } from '../../../src/tools/lessons/player.ts';

export function fence(kind: string, ...lines: string[]): string {
  return [`\`\`\`${kind}`, ...lines, '```'].join('\n');
}

/** A lesson whose first step starts at line 11, in a swarm of one node that runs one replica of `web`. */
export function lessonText(...parts: string[]): string {
  const setup = fence(
    'sh',
    'lab cluster --managers 1 --workers 0',
    'docker service create -d --name web nginx',
    'lab wait converged web',
  );
  return `# Title\n\nIntroduction.\n\n${setup}\n\n## Step\n${parts.join('\n')}\n\n> [!IMPORTANT]\n> Takeaway.\n`;
}

export async function open(lesson: Lesson, position?: Position, seed = '1', options?: OpenOptions) {
  let output = '';
  const host = createHost(lesson, seed, {
    print: (_machine, text, isTyped) => {
      output += text;
      if (!isTyped) player.onOutput(text);
    },
    onFailure: (_machine, failure) => player.onFailure(failure),
  });
  const player = new LessonPlayer(lesson, host);
  await player.open(position, options);
  const type = async (command: string): Promise<void> => {
    host.type(command);
    player.onCommand(command);
    await player.finishCommands();
  };
  return { player, session: host.session, type, output: () => output };
}

/** `web` is pinned to a worker that is drained (odd seeds) or off (even seeds). `db` has data, and is not affected. */
export const exerciseText = [
  '# Down\n\nIntroduction.\n',
  fence('vary', 'node: worker1 worker2'),
  fence(
    'sh hidden',
    'lab cluster --managers 1 --workers 2',
    'docker service create -d --name db --constraint node.role==manager --mount src=data,dst=/data alpine sleep infinity',
    'docker service create -d --name web --constraint node.hostname=={{node}} nginx',
    'lab wait converged',
    'lab volume manager1 data orders 3',
  ),
  '## Repair',
  fence('sh until', "lab expect 'web.running >= 1'"),
  '> [!TIP]\n> General hint.\n',
  '### Drained',
  fence('sh hidden', 'docker node update --availability drain {{node}}', 'lab wait 5s'),
  fence('sh solution', 'docker node update --availability active {{node}}'),
  'See [lesson 7](../07-drain/en.md).\n\n> [!TIP]\n> Hint about the drain.\n',
  '### Off',
  fence('sh hidden', 'lab crash {{node}}'),
  fence('sh solution', 'lab restart {{node}}'),
  '> [!IMPORTANT]\n> Takeaway.\n',
].join('\n');

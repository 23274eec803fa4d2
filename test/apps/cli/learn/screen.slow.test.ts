// `swarmlab learn` in a terminal of 80 x 24.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LessonDialogue } from '../../../../src/apps/cli/learn/dialogue.ts';
import { course, readLesson } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { courseList } from '../../../../src/apps/cli/learn/list.ts';
import { noColour, type Screen } from '../../../../src/lab/base/screen.ts';
import { widthOf } from '../../../../src/lab/base/wrap.ts';
import { messages } from '../../../../src/tools/lessons/catalogue/texts.ts';
import { type Lesson, plainText, questionOf } from '../../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../../src/tools/lessons/parse.ts';
import type { LessonPlayer } from '../../../../src/tools/lessons/player.ts';
import { inBothTiers, tierItems } from '../../../support/tiers.ts';
import { fence, lessonText } from '../../../tools/lessons/lessons.ts';

const [columns, rows] = [80, 24];
const screen: Screen = { columns: () => columns, rows: () => rows, paint: noColour };

/** What is on the screen above the prompt, without white space and backticks. */
function inSight(output: string): string {
  const heightOf = (line: string): number => Math.max(1, Math.ceil(widthOf(line) / columns));
  const lines = output.trimEnd().split('\n');
  let height = lines.reduce((sum, line) => sum + heightOf(line), 0);
  while (height >= rows) height -= heightOf(lines.shift() ?? '');
  return squeezed(lines.join(''));
}

const squeezed = (text: string): string => text.replace(/[\s`]/g, '');

/**
 * @param respond gets the output since the last line, and returns the next line; undefined to leave
 * @param shownOn without one, commands are not paced by the wall clock
 */
async function play(
  lesson: Lesson,
  respond: (output: string, player: LessonPlayer) => string | undefined,
  shownOn?: Screen,
): Promise<void> {
  let output = '';
  let player: LessonPlayer | undefined;
  const out = (text: string): void => {
    output += text;
  };
  const ask = async () => {
    const text = player && respond(output, player);
    output = '';
    return text === undefined ? ({ kind: 'end' } as const) : ({ kind: 'line', text } as const);
  };
  const console = {
    ask,
    out,
    err: out,
    screen: shownOn,
    history: [],
    onInterrupt: () => {},
    close: () => {},
  };
  const onChange = (current: LessonPlayer): void => {
    player = current;
  };
  const words = messages[lesson.language];
  await new LessonDialogue({ lesson, console, words, seed: '1', onChange, closing: [], isTest: false }).run(
    0,
  );
}

const plays = course()
  .filter(({ isExercise }) => !isExercise)
  .flatMap((entry) => ['en', 'zh'].map((language) => ({ ...entry, language })));

test.each(tierItems(plays))(
  '$name in $language ends each step with its verdict and its reason in sight',
  inBothTiers,
  async ({ folder, language }) => {
    const lesson = readLesson(join(folder, `${language}.md`));
    const words = messages[lesson.language];
    const ended: number[] = [];
    await play(lesson, (output, { step: { state, section, isAsking, isSolutionHidden }, nextBlock }) => {
      if (isAsking) return '1';
      if (state.phase !== 'done') return isSolutionHidden && nextBlock === undefined ? 'solution' : '';
      // On a screen, the ending waits for Enter.
      const [result = ''] = output.split(words.takeaway.trim());
      const right = questionOf(section)?.choices[state.grade?.right[0] ?? -1];
      const verdict = section.until.length > 0 ? words.stepDone : '';
      const reason = section.after.flatMap((block) =>
        block.kind === 'prose' && block.prose.kind === 'paragraph' ? plainText(block.prose.content) : [],
      );
      for (const text of [right ? plainText(right.content) : verdict, ...reason])
        expect(inSight(result)).toContain(squeezed(text));
      expect(result).not.toMatch(/\[src R-|^\d\d:\d\d\.\d{3} \w+:~/m);
      ended.push(state.position.step);
      return ended.length < lesson.steps.length ? '' : undefined;
    });
    expect(ended).toEqual([...lesson.steps.keys()]);
  },
);

test('lesson 9 draws the picture of each step, all of it in sight', async () => {
  const lesson = readLesson(join(import.meta.dirname, '../../../../docs/lessons/09-overlay-networks/en.md'));
  const pictures = [
    ['client.1 on manager1', "Machines' network ✕ lost: no machine has 10.0.1.3"],
    ['Overlay network shop 10.0.1.0/24', 'worker2 192.168.99.102 (does not have shop)'],
    ['Overlay network shop client.1', 'Outer packet', 'Inner packet', 'worker1 unwraps the packet'],
    ['Overlay network shop client.1', 'DNS: api is 10.0.1.2', 'intercepts virtual IP'],
    ['Overlay network shop client.1', '→ api.1: HTTP 200', '→ api.2: HTTP 200', '→ api.3: HTTP 200'],
  ];
  await play(lesson, (output, { step: { state, isAsking } }) => {
    if (isAsking) return '1';
    if (state.phase !== 'done') return '';
    for (const text of pictures.shift() ?? []) expect(inSight(output)).toContain(squeezed(text));
    return pictures.length > 0 ? '' : undefined;
  });
  expect(pictures).toEqual([]);
});

test('a task lists its goal, the evidence is one command away, and the ending waits for Enter', async () => {
  const text = lessonText(
    fence('sh solution', 'docker service scale -d web=2'),
    fence('sh until', 'lab expect tasks web 2', 'test -f done # There is a file `done`.'),
    fence('sh', 'lab explain web.2'),
    'The reason.',
  );
  const lines = ['touch done', 'docker service scale -d web=2', 'evidence', ''];
  const outputs: string[] = [];
  const respond = (output: string) => lines[outputs.push(output) - 1];
  await play(parseLesson('a.md', text), respond, screen);
  const [start, touched, result, evidence, ending] = outputs;
  expect(start).toContain('Goal:\n  [ ] `web` has 2 running tasks.\n  [ ] There is a file `done`.');
  expect(start).not.toContain('scale');
  expect(touched).toContain('[✓] There is a file');
  expect(result).toMatch(/Step done\.\s+The reason\..*`evidence`/s);
  expect(result).not.toMatch(/orchestrator|Takeaway/);
  expect(evidence).toMatch(/^ {2}\d\d:\d\d {2}The orchestrator creates web\.2.*`lab explain web\.2`/ms);
  expect(evidence).not.toMatch(/\.\d{3}|R-S|:~\$/);
  expect(ending).toContain('Takeaway');
});

test('a table of docker fits the screen, and keeps its values', async () => {
  const lines = [
    `docker service create -d --name bad --restart-condition none alpine sh -c 'exit 1'; lab wait 20s`,
    'docker service ps bad web',
    'docker node ls',
    'docker service ls',
    'docker ps',
  ];
  const outputs: string[] = [];
  const lesson = parseLesson('a.md', lessonText(fence('sh until', 'test -f done')));
  await play(lesson, (output) => lines[outputs.push(output) - 1], screen);
  const tables = outputs.slice(2).join('');
  expect(tables.split('\n').filter((line) => widthOf(line) > columns)).toEqual([]);
  expect(tables).toMatch(/ bad\.1 .* Failed .*\n +ERROR: "task: non-zero exit \(1\)"\n/);
  expect(tables).toMatch(/… \* +manager1 +Ready +Active +Leader/);
});

test.each(['en', 'zh'] as const)('the list fits the screen in %s', (language) => {
  const lessons = new Map([
    ['01-first-service', { step: 1, done: true }],
    ['15-rollback', { step: 3, done: false }],
  ]);
  const list = courseList({ lessons, tests: [] }, language, screen);
  for (const { folder } of course())
    expect(inSight(list)).toContain(squeezed(readLesson(join(folder, `${language}.md`)).title.slice(0, 30)));
  expect(inSight(list)).toContain(squeezed(messages[language].course));
  expect(list).toMatch(/✓ +1 .* 15 .*\[3\/\d\]/s);
});

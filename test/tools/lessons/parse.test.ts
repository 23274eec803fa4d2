import { expect, test } from 'vitest';
import { noColour } from '../../../src/lab/base/screen.ts';
import { widthOf, wrapped } from '../../../src/lab/base/wrap.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { inlineRows, proseRows } from '../../../src/tools/lessons/terminal-text.ts';
import { fence, lessonText } from './lessons.ts';

const parse = (text: string) => parseLesson('a.md', text);

function proseIn(markdown: string) {
  return (
    parse(lessonText(markdown)).steps[0]?.before.flatMap((block) =>
      block.kind === 'prose' ? block.prose : [],
    ) ?? []
  );
}

test('commands keep their lines, also after a here-document, a comment and a link definition', () => {
  const commands = fence('sh', '# a comment', 'cat <<END', '', '\ta', 'END', '', 'docker ps \\', '  -a');
  expect(parse(lessonText('', '[a]: b', '', commands)).steps[0]?.before).toMatchObject([
    {
      line: 15,
      commands: [
        { line: 17, text: 'cat <<END\n\n\ta\nEND' },
        { line: 22, text: 'docker ps \\\n  -a' },
      ],
    },
  ]);
});

const text = lessonText(
  '- [ ] A. `true`',
  '- [ ] B. `false`',
  '',
  fence('sh', 'ls'),
  fence('sh until', 'true'),
);

test.each([
  ['CRLF', text.replaceAll('\n', '\r\n')],
  ['CR', text.replaceAll('\n', '\r')],
  ['a byte order mark', `\ufeff${text}`],
  ['no final line break', text.trimEnd()],
  ['no-break spaces', text.replaceAll(' ', '\u00a0')],
  ['bash blocks', text.replaceAll('```sh', '```bash')],
  ['tilde fences', text.replaceAll('```', '~~~')],
  ['other bullets', text.replaceAll('- [', '* [')],
])('%s makes no difference', (_, variant) => {
  expect(parse(variant)).toEqual(parse(text));
});

test('HTML is text, and a link cannot run a script', () => {
  expect(proseIn('<script>a()</script>\n\n[b](javascript:b()) [c](https://example.com)\u001b')).toEqual([
    { kind: 'paragraph', content: [{ kind: 'text', text: '<script>a()</script>' }] },
    {
      kind: 'paragraph',
      content: [
        { kind: 'text', text: 'b' },
        { kind: 'text', text: ' ' },
        { kind: 'link', href: 'https://example.com', content: [{ kind: 'text', text: 'c' }] },
      ],
    },
  ]);
});

test('the text gives the language, and whether Raft is shown', () => {
  expect(parse(text)).toMatchObject({ language: 'en', showsRaft: false });
  expect(parse(text.replace('Title', 'Raft 选举'))).toMatchObject({ language: 'en', showsRaft: true });
  expect(parse('# Quorum\n\nIn Chinese, it is 法定人数.\n\n## Crash a manager').language).toBe('en');
  expect(
    parse('# Docker Swarm\n\n## 创建 overlay 网络\n\n运行 `docker network create -d overlay a`。').language,
  ).toBe('zh');
  expect(parse(text.replace('Title', 'A draft')).showsRaft).toBe(false);
});

test('a step has its own view, or that of the lesson, and a what-if branch that of its step', () => {
  const views = (source: string) =>
    parse(source).steps.flatMap((step) => [step, ...step.whatIfs].map(({ view }) => view));
  const source = lessonText(fence('view', 'log'), '### A', '### B', fence('view', 'raft'), '## Second');
  expect(views(source)).toEqual(['log', 'log', 'raft', 'machines']);
  expect(views(source.replace('Introduction', 'See the update view')).at(-1)).toBe('update');
  expect(views(source.replace('Introduction.', `The update view.\n${fence('view', 'raft')}`)).at(-1)).toBe(
    'raft',
  );
});

test('subjects are inherited like views, and the first decides the view', () => {
  const subjects = fence('subject', 'entry motd', '', ' quorum ');
  const [first, second] = parse(
    lessonText(subjects, '### A', '### B', fence('view', 'raft'), '## Second'),
  ).steps;
  const both = [
    { kind: 'entry', name: 'motd' },
    { kind: 'quorum', name: '' },
  ];
  expect([first, ...(first?.whatIfs ?? []), second]).toMatchObject([
    { view: 'log', subjects: both },
    { view: 'log', subjects: both },
    { view: 'raft', subjects: [] },
    { view: 'machines', subjects: [] },
  ]);
});

test.each([
  [
    lessonText(fence('subject', 'vote', 'disk a')),
    '14: unknown subject `disk`; write one of: service, stack',
  ],
  [lessonText(fence('subject', 'volume')), '13: write this subject as `volume VOLUME`'],
  [lessonText(fence('subject', 'quorum 3')), '13: write this subject as `quorum`'],
  [lessonText(fence('subject', '')), '12: the block has no subject'],
  [lessonText(fence('view', 'ring')), '12: unknown view `ring`; write one of: machines, raft'],
  [lessonText(fence('view', 'log'), fence('view', 'log')), '15: a step has only one `view` block'],
  ['', '1: a lesson must start with its title'],
  ['# A\n\nText.', '1: the lesson has no steps'],
  ['# A\n### B', '2: a what-if branch (`###`) must follow a step'],
  [lessonText('# Again'), '12: a lesson has only one title'],
  [lessonText('```sh', 'ls'), '12: the code block is not closed'],
  [lessonText('```sh', 'ls', fence('sh until', 'true')), '12: the code block is not closed'],
  [lessonText('<!--', 'ls'), '12: the comment is not closed'],
  [lessonText(fence('sh untill', 'true')), '12: unknown block `sh untill`'],
  [lessonText(fence('text', 'a')), '12: a `text` block must directly follow'],
  [lessonText(fence('sh', 'ls', "echo 'a")), '14: the command is incomplete'],
  [lessonText('- [ ] A. `true`', '- [x] B. `true`'), '13: do not mark a choice'],
  [lessonText('- [ ] A. `true`', '- [ ] B.'), '13: a choice is'],
  [lessonText(fence('sh until', 'true'), fence('sh until', 'true')), '15: a step has only one `until`'],
])('a malformed lesson is rejected with its line: %#', (source, message) => {
  expect(() => parse(source)).toThrow(`a.md:${message}`);
});

test('Chinese text wraps by columns, and no row starts with punctuation', () => {
  const sentence = '任务失败了，集群会用 web.1 替换它。';
  expect(inlineRows(sentence, { columns: 10, paint: noColour })).toEqual([
    '任务失败',
    '了，集群会',
    '用 web.1',
    '替换它。',
  ]);
  expect(wrapped(sentence, 10).split('\n').map(widthOf)).toEqual([8, 10, 8, 8]);
});

test('lists and tables are aligned', () => {
  const prose = proseIn('1. one two three four\n\n| 节点 | b |\n| --- | --- |\n| a | `c` |');
  expect(proseRows(prose, { columns: 16, paint: noColour })).toEqual([
    '1. one two three',
    '   four',
    '',
    '节点  b',
    'a     `c`',
  ]);
});

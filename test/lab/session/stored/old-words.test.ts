// The words that stored files can contain, and the user's own text, which stays as it is.

import { describe, expect, test } from 'vitest';
import { currentLines, currentScript } from '../../../../src/lab/session/stored/current-commands.ts';
import { currentProperty } from '../../../../src/lab/session/stored/old-words.ts';

describe('a property', () => {
  test.each([
    ['web answers', 'web responds'],
    ['commands are taken within 1m', 'has quorum within 1m'],
    ['In the end, all  back WITHIN 2 minutes', 'eventually, all converged WITHIN 2 minutes'],
    ['always: all at rest', 'always: all settled'],
    ['in the end web.running = 3', 'eventually web.running = 3'],
    ['never web:80 answers from api', 'never web:80 responds from api'],
    [
      'https://shop.example/answers answers via lb if routed',
      'https://shop.example/answers responds via lb if routed',
    ],
    ['answers answers via answers', 'answers responds via answers'],
    ['never answers', 'never responds'],
    ['always never answers', 'always never responds'],
    ['image answers', 'image responds'],
  ])('%j becomes %j', (stored, current) => {
    expect(currentProperty(stored)).toBe(current);
  });

  test.each([
    'converged answers',
    'never failed answers within 1m',
    'answers responds',
    'answers.running >= 1',
    'tasks answers 3',
    'image web answers',
    'web responds from answers',
    'the shop answers every customer',
    'all backups exist',
  ])('%j stays', (text) => {
    expect(currentProperty(text)).toBe(text);
  });
});

describe('a script', () => {
  test.each([
    ["lab promise 'promise answers'", "lab property 'promise responds'"],
    ['lab promise --end in the end all back', 'lab property --end eventually all converged'],
    ['lab promise "$name answers within $limit"', 'lab property "$name responds within $limit"'],
    ['lab wait "all" back --timeout 1m', 'lab wait "all converged" --timeout 1m'],
    [
      'lab wait --timeout 1m web answers >/dev/null 2>&1',
      'lab wait --timeout 1m web responds >/dev/null 2>&1',
    ],
    [
      "lab expect --say 'web answers' --not web answers",
      "lab expect --message 'web answers' --not web responds",
    ],
    ['lab expect leader --say=--say', 'lab expect leader --message=--say'],
    [
      'lab measure web answers; lab outages --total web answers',
      'lab measure web responds; lab outages --total web responds',
    ],
    ['lab load w:80 --most-failed=0', 'lab load w:80 --max-failed=0'],
    ['lab balancer lb w:80 --health-every 1s', 'lab balancer lb w:80 --health-interval 1s'],
    [
      'lab image a --serves-in 1s \\\n  --answer-size 1k --log --without --without waits',
      'lab image a --response-time 1s \\\n  --response-size 1k --log --without --if-unavailable waits',
    ],
    ['n=$(lab draw 3) m="`lab draw 4`"', 'n=$(lab random 3) m="`lab random 4`"'],
    [
      'if ! lab mend; then (lab mend) & fi; f() { lab mend; }',
      'if ! lab repair; then (lab repair) & fi; f() { lab repair; }',
    ],
    [
      'for i in 1 2; do\r\n  A=b timeout -k 1 5 lab mend\r\ndone',
      'for i in 1 2; do\r\n  A=b timeout -k 1 5 lab repair\r\ndone',
    ],
    ["# don't\nlab mend", "# don't\nlab repair"],
    [`lab wait until 'lab expect "web answers"'`, `lab wait until 'lab expect "web responds"'`],
    ["ssh -o X=y worker1 'sleep 1; lab mend'", "ssh -o X=y worker1 'sleep 1; lab repair'"],
    [
      "ssh worker1 <<'LINES' &\nlab mend\nLINES\nlab mend",
      "ssh worker1 <<'LINES' &\nlab repair\nLINES\nlab repair",
    ],
    [
      `trap 'lab mend' EXIT; bash -c "lab mend"; watch -n 1 lab draw 2`,
      `trap 'lab repair' EXIT; bash -c "lab repair"; watch -n 1 lab random 2`,
    ],
    ['cat > a.sh <<END\nlab mend\nEND', 'cat > a.sh <<END\nlab repair\nEND'],
    [`echo "lab promise 'all back'" >> a.sh`, `echo "lab property 'all converged'" >> a.sh`],
    ["swarmlab check a.sh --property 'web answers'", "swarmlab campaign a.sh --property 'web responds'"],
    ['lab mend; echo "unfinished', 'lab repair; echo "unfinished'],
  ])('%j becomes %j', (stored, current) => {
    expect(currentScript(stored)).toBe(current);
  });

  test.each([
    'docker service create --name promise --env NOTE="lab mend" nginx lab draw',
    'sudo docker service update --label-add a=b lab promise',
    'echo lab mend; echo "x; lab mend" > notes.txt # lab mend',
    "lab say 'web answers' --without; lab explain promise; lab crash draw",
    'lab wait converged answers',
    'lab image promise --needs mend',
    "docker config create notes - <<'END'\nlab promise 'web answers'\nEND",
    'cat <<< "lab mend"',
    'ssh lab mend',
    'swarmlab check shop.yml',
  ])('%j stays', (text) => {
    expect(currentScript(text)).toBe(text);
  });
});

test('typed lines are converted for each terminal, apart from the input of a command', () => {
  const typed = (mend: string) => [
    { type: 'cat > notes.txt' },
    { type: `lab ${mend}`, on: 'worker1' },
    { type: "lab mend isn't run" },
    { type: '^D' },
    { type: `lab ${mend}` },
    { type: 'docker config create notes - <<END' },
    { type: 'lab mend' },
    { type: '' },
    { type: `END\n\nlab ${mend}` },
    { type: "echo 'unfinished" },
    { type: '^C' },
    { type: 'cat > fix.sh' },
    { type: `lab ${mend}` },
    { type: '^D' },
  ];
  expect(currentLines(typed('mend'))).toEqual(typed('repair'));
});

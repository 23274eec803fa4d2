// Which lines an export refuses. Nothing here is run. The files in lines/ have one case on each line, with ⏎ for a line break.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { auditScript, guardLines, lineText } from '../../../src/tools/export/guards.ts';
import { WorkloadFiles } from '../../../src/tools/run/workload-files.ts';

const texts = {
  '.env': '# settings\r\nTAG=1\r\nOUT=out\r\n',
  'old-mac.env': 'TAG=1\rOUT=out\r',
  'path.env': 'PATH=/usr/bin\n',
  'data.env': 'OUT=/srv/data\n',
  'lib.sh': 'log() { echo "$*" >>deploy.log; }\n',
  'clean.sh': '#!/bin/sh\nrm -rf "$1"/*\n',
  'tool.py': '#!/usr/bin/env python3\n',
  'stack.yml': '',
};

function audit(text: string) {
  const entries = Object.entries(texts).map(
    ([name, { length }]) => ({ name, kind: 'file', size: length, mode: 0o755, time: 0 }) as const,
  );
  const files = new WorkloadFiles({
    listings: [['', [...entries, { name: 'conf', kind: 'folder' }]]],
    texts: Object.entries(texts).map(([name, content]) => [`/${name}`, content]),
  });
  return auditScript('a.sh', { text: text.replaceAll('⏎', '\n'), files }, ['manager1']);
}

function casesIn(name: string): readonly string[] {
  return readFileSync(new URL(`lines/${name}.txt`, import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/);
}

test('refuses what is not known to be safe', () => {
  expect(casesIn('refused').filter((text) => audit(text).unsafeLines.length === 0)).toEqual([]);
});

test('allows what deploy scripts usually do', () => {
  expect(
    casesIn('allowed').flatMap((text) => audit(text).unsafeLines.map(({ reason }) => `${text}: ${reason}`)),
  ).toEqual([]);
});

test('names the line in a function, a substitution, a trap and a called script', () => {
  const text =
    'f() {\n  reboot\n}\nf\nx=$(halt)\ntrap poweroff EXIT\n./clean.sh /srv\ncat <<E\na\nE\necho \\\n a\nPATH=/x\n>/x';
  expect(audit(text).unsafeLines.map(lineText)).toEqual([
    'a.sh: line 2: reboot',
    'a.sh: line 5: x=$(halt)',
    'clean.sh: line 2: rm -rf "$1"/*',
    'a.sh: line 13: PATH=/x',
    'a.sh: line 14: >/x',
    'a.sh: line 6: trap poweroff EXIT',
  ]);
});

test.each(['x=$(cat \\⏎a \\⏎b)', 'x=`cat \\⏎a`', "echo $'a⏎b'", 'echo \\⏎a'])(
  'counts the lines of %s',
  (text) => {
    const script = [text, 'f() {', text, '  halt', '}', text, 'if reboot; then f; fi'].join('⏎');
    expect(audit(script).unsafeLines.map((each) => each.text)).toEqual(['if reboot; then f; fi', 'halt']);
  },
);

test("hides only those of the operator's variables that could make a line unsafe", () => {
  const text = `rm -f "\${LOG:-a.log}" $MORE; for f in $LIST; do rm "$f"; done; echo $NOTE; docker service update --image "web:$TAG" web`;
  expect(guardLines('a.sh', audit(text))).toContain('hide MORE LOG LIST');
});

test('hides a variable that the script sets in only one branch, also behind `:?`', () => {
  expect(guardLines('a.sh', audit(`true && D=out; rm -rf "\${D:?}"/*`))).toContain('hide D');
});

test('names the path that a variable leads to', () => {
  expect(audit('L=/var/log/$(date +%F).log; echo >$L').unsafeLines[0]?.reason).toContain('/var/log/*.log');
});

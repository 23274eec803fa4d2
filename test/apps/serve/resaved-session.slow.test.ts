// A session file that was saved again by an editor opens everywhere that the original does.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { recordFile } from '../../../src/apps/cli/run/record-file.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { loadSession } from '../../../src/tools/io/session-file.ts';
import { runScript } from '../../support/run-script.ts';
import { type } from '../../support/typist.ts';
import { inProcess } from '../cli/in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
afterAll(() => rmSync(folder, { recursive: true }));

const small = { seed: '1', cluster: { managers: 1, workers: 0 }, fresh: false };
const saved = new Session(small);
type(saved, 'docker node update --label-add greeting=Grüße manager1');
const text = saved.save();
const laidOut = `${JSON.stringify(JSON.parse(text), undefined, 2)}\n`;

const forms: Readonly<Record<string, Uint8Array>> = {
  'mark.json': Buffer.from(`\ufeff${text}`),
  'utf-16.json': Buffer.from(`\ufeff${text}`, 'utf16le'),
  'utf-16-big.json': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  'windows.json': Buffer.from(laidOut.replaceAll('\n', '\r\n')),
  'all.json': Buffer.from(`\ufeff${laidOut.replaceAll('\n', '\r\n')}`, 'utf16le'),
};
for (const [name, bytes] of Object.entries(forms)) writeFileSync(join(folder, name), bytes);
const names = Object.keys(forms);

const greeting = "docker node inspect --format '{{.Spec.Labels.greeting}}' manager1";
const loadEach = `for file in ${names.join(' ')}; do
  docker node update --label-add greeting=lost manager1 > /dev/null
  lab load-world $file && ${greeting}
done
`;
const greetings = 'Grüße\n'.repeat(names.length);

test.each(names)('%s with --load, and in the playground', async (name) => {
  const [loaded, played] = [new Session(small), new Session(small)];
  loadSession(loaded, join(folder, name));
  played.load((await recordFile(join(folder, name))).text);
  const { digest } = saved.swarm.world;
  expect([loaded.swarm.world.digest, played.swarm.world.digest]).toEqual([digest, digest]);
});

test('with `lab load-world` in a script', async () => {
  const file = join(folder, 'load.sh');
  writeFileSync(file, loadEach);
  let printed = '';
  const print = (piece: string): void => {
    printed += piece;
  };
  await runScript(file, { seed: '1', out: print, err: print });
  expect(printed).toBe(greetings);
});

test('with `lab load-world` in the shell', async () => {
  const ended = await inProcess(['shell', '--load', 'all.json'], folder, `${greeting}\n${loadEach}`);
  expect(ended).toMatchObject({ code: 0, out: `Grüße\n${greetings}`, err: '' });
});

// The order of keys means nothing in JSON (RFC 8259), and formatters sort them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { createLab, readRealSwarm } from '../../src/index.ts';
import { openSession } from '../../src/lab/session/saved-session.ts';
import { isRecord } from '../../src/simulation/model/is-record.ts';
import { OutputFile } from '../../src/tools/io/output-file.ts';
import { outputKinds } from '../../src/tools/io/output-kinds.ts';
import { filesOf } from './files.ts';

const { folder, swarmlab } = filesOf('1.0.0');
const released = (path: string): Buffer => readFileSync(join(import.meta.dirname, path));

function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

describe.each([
  ['sorted and indented', (keys: string[]) => keys.sort((a, b) => (a < b ? -1 : 1)), 2],
  ['reversed', (keys: string[]) => keys.reverse(), 0],
])('with keys that are %s', (_, order, indent) => {
  const reorder = (_key: string, value: unknown): unknown =>
    isRecord(value) ? Object.fromEntries(order(Object.keys(value)).map((key) => [key, value[key]])) : value;
  const moved = (text: string | Buffer): string => JSON.stringify(JSON.parse(String(text)), reorder, indent);

  test('a session opens and can be replaced, and damage is still found', () => {
    const lab = createLab({ managers: 1, workers: 0 });
    lab.docker('service create -d --name web nginx');
    const text = moved(lab.save());
    expect(openSession(text).swarm.state()?.findByName('service', 'web')).toBeDefined();
    expect(() => openSession(text.replace('nginx', 'xnign'))).toThrow('does not match its checksum');
    expect(() => openSession(text.slice(0, -400))).toThrow('cut short');
    const large = saved('session.json', text.replace(/"content":/, `$&${' '.repeat(300_000)}`));
    expect(() => new OutputFile('--save', large, outputKinds.session)).not.toThrow();
    expect(() => new OutputFile('--plan', large, outputKinds.plan)).toThrow('is not a plan');
  });

  test('a session of an earlier release opens', () => {
    const { swarm } = openSession(moved(gunzipSync(released('1.0.0/mid-update.json.gz'))));
    expect(swarm.state()?.findByName('service', 'web')).toBeDefined();
  });

  test.each([
    ['regressions.json', outputKinds.regressions],
    ['progress.json', outputKinds.progress],
    ['story.json', outputKinds.plan],
  ])('%s is recognized', (name, kind) => {
    const path = saved(name, moved(released(`1.0.0/${name}`)));
    expect(() => new OutputFile('--file', path, kind)).not.toThrow();
  });

  test('a swarm file is read', () => {
    const cluster = { managers: 1, workers: 2, engine: '29' };
    expect(readRealSwarm(moved(JSON.stringify(cluster))).cluster).toEqual(cluster);
  });

  test('the shards of a campaign merge alike', async () => {
    const names = ['shard-1.jsonl', 'shard-2.jsonl'];
    const lines = (name: string) =>
      String(released(`1.0.0/${name}`))
        .trim()
        .split('\n');
    const paths = names.map((name) => saved(`moved-${name}`, lines(name).map(moved).join('\n')));
    expect(await swarmlab('campaign', 'merge', ...paths)).toEqual(
      await swarmlab('campaign', 'merge', ...names),
    );
  });

  test('the shard of a tolerance search merges alike, and damage is still found', async () => {
    saved('web.sh', "lab cluster --managers 1 --workers 0; lab property 'has quorum within 5s'");
    const { out } = await swarmlab('tolerance', 'web.sh', '--shard', '1/1', '--json', '--processes', '1');
    const merged = (text: string) => swarmlab('tolerance', 'merge', saved('shard.json', text));
    expect(await merged(moved(out))).toEqual(await merged(out));
    expect(JSON.stringify(await merged(moved(out).replaceAll('manager1', 'manager2')))).toContain(
      'run its shard again',
    );
  });
});

// Plan links: round trips, and rejection of invalid links.

import { describe, expect, test } from 'vitest';
import { release } from '../../../../src/lab/base/release.ts';
import { linkText, NewerLink, readLink } from '../../../../src/lab/session/plan/link.ts';
import { readPlan } from '../../../../src/lab/session/plan/read.ts';
import { Streams } from '../../../../src/simulation/sim/random.ts';

const plan = readPlan(
  JSON.stringify({
    swarmlab: 'plan',
    lines: [
      { at: '5s', type: 'docker service create -d --name web --replicas 5 nginx' },
      { at: '20.5s', on: 'worker1', type: 'echo "\u00fc \u4e2d\u6587 \u{1f40b}"' },
    ],
  }),
);
const digest = '069fe76fcc048fa3';

test('a link is short, URL-safe, and decodes to the same plan', async () => {
  const text = await linkText({ plan, digest, release });
  expect(text).toMatch(/^[\w~.-]+$/);
  expect(text.length).toBeLessThan(400);
  for (const sent of [text, `#${text}`, `${text}).`, text.replaceAll('~', '%7E')]) {
    expect(await readLink(sent)).toEqual({ plan, digest, release });
  }
});

describe('a link is rejected', () => {
  const refusalOf = async (text: string): Promise<unknown> => {
    try {
      return await readLink(text);
    } catch (error) {
      return error instanceof Error ? error.message : error;
    }
  };

  test('when it is damaged or truncated at any position', async () => {
    const text = await linkText({ plan, digest, release });
    const dice = new Streams('link', () => {}).stream('damage');
    const begin = text.lastIndexOf('~') + 1;
    for (let run = 0; run < 60; run++) {
      const at = begin + dice.draw(text.length - begin - 1);
      const other = text[at] === 'x' ? 'y' : 'x';
      expect(await refusalOf(`${text.slice(0, at)}${other}${text.slice(at + 1)}`)).toMatch(
        /damaged or truncated/,
      );
      expect(await refusalOf(text.slice(0, at))).toMatch(/damaged or truncated/);
    }
    expect(await refusalOf('')).toMatch(/damaged/);
  });

  test('when it has a newer format', async () => {
    const newer = readLink('2~9.1.0~abc');
    await expect(newer).rejects.toThrow('the link was made by swarmlab 9.1.0 in a newer format');
    await expect(newer).rejects.toBeInstanceOf(NewerLink);
  });

  test('when it or its content is too large', async () => {
    expect(await refusalOf('x'.repeat(100_000))).toMatch(/too large/);
    const dice = new Streams('link', () => {}).stream('text');
    const noise = Array.from({ length: 40_000 }, () => String.fromCharCode(33 + dice.draw(90))).join('');
    const lines = (type: string) => ({ ...plan, lines: [{ at: '1s', type }] });
    await expect(linkText({ plan: lines(noise), digest, release })).rejects.toThrow(
      /too large for a link: .* send it as a file/,
    );
    const bomb = await linkText({ plan: lines('x'.repeat(5 * 1024 * 1024)), digest, release });
    expect(await refusalOf(bomb)).toMatch(/too large: its content exceeds/);
  });
});

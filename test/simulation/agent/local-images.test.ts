// Resolving a name or an ID to a local image (moby, daemon/images/image.go, GetImage; reference/store.go).

import { expect, test } from 'vitest';
import {
  addPulled,
  addReference,
  findImage,
  imageIdOf,
  type LocalImages,
  noSuchImageError,
} from '../../../src/simulation/agent/local-images.ts';

const digest = (end: string): string => `sha256:${end.padStart(64, '0')}`;

test('an image is found by its tag, digest, ID or ID prefix', () => {
  const images: LocalImages = new Map();
  addPulled(images, 'docker.io/library/app', digest('a'));
  const id = imageIdOf(digest('a'));
  for (const text of ['app', 'app:latest', `app@${digest('a')}`, `app:9@${digest('a')}`, id, id.slice(7)]) {
    expect(findImage(images, text), text).toBe(id);
  }
  expect(findImage(images, id.slice(7, 19))).toBe(id);
  expect(findImage(images, 'app:9')).toBeUndefined();
  expect(findImage(images, `other@${digest('a')}`)).toBeUndefined();
});

test('an ambiguous ID prefix matches nothing, and a name wins over a prefix', () => {
  const images: LocalImages = new Map();
  for (let i = 0; i < 17; i++) addPulled(images, `app:${i}`, digest(String(i)));
  const ids = [...images.keys()];
  const shared = ids.map((id) => id.slice(7, 8)).find((first, i, all) => all.indexOf(first) !== i) ?? '';
  expect(findImage(images, shared)).toBeUndefined();
  addReference(images, ids[0] ?? '', `${shared}:latest`);
  expect(findImage(images, shared)).toBe(ids[0]);
});

test.each([
  ['app', 'app:latest'],
  ['docker.io/library/app:1', 'app:1'],
  [`reg.example/app:1@${digest('a')}`, `reg.example/app:1@${digest('a')}`],
  [digest('a'), digest('a')],
])('the engine reports a missing %s as %s', (text, shown) => {
  expect(noSuchImageError(text)).toBe(`No such image: ${shown}`);
});

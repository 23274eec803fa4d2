// Cluster volumes in a node's assignments and status reports (R-R175).

import { expect, it } from 'vitest';
import { volumeSpec } from '../../../../src/simulation/model/defaults.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import type { Assignments } from '../../../../src/simulation/model/messages.ts';
import type { PublishState } from '../../../../src/simulation/model/objects.ts';
import { makeCluster, makeNode } from '../fixtures.ts';
import { createDispatcherHarness, type DispatcherHarness } from './harness.ts';

interface Scene {
  readonly desk: DispatcherHarness;
  readonly sessionId: string;
  /** What node `n1` has been sent since the last call, as `type +added -removed`. */
  readonly told: () => string[];
}

/** Node `n1` with an assignment stream; volume `v` is in this state there, or not at all. */
function createScene(state?: PublishState): Scene {
  const desk = createDispatcherHarness((tx) => {
    tx.create('cluster', makeCluster());
    tx.create('node', makeNode({ id: 'n1' }));
    tx.create('volume', {
      id: 'v',
      spec: volumeSpec({ name: 'data', driver: 'csi' }),
      pluginVolumeId: 'made',
      publish: state === undefined ? [] : [{ nodeId: 'n1', state }],
    });
  });
  const sessionId = desk.register('n1');
  desk.call({ method: 'dispatcher.assignments', nodeId: 'n1', sessionId });
  let seen = 0;
  const told = (): string[] => {
    const messages = desk.sent.flatMap(({ reply }) =>
      reply.method === 'dispatcher.assignments' ? [reply.assignments] : [],
    );
    const fresh = messages.slice(seen);
    seen = messages.length;
    return fresh.map(show);
  };
  return { desk, sessionId, told };
}

function show({ type, volumes = [], removedVolumes = [] }: Assignments): string {
  return [type, ...volumes.map(({ id }) => `+${id}`), ...removedVolumes.map((id) => `-${id}`)].join(' ');
}

function publish({ desk }: Scene, state: PublishState | undefined): void {
  desk.stage.write((tx) =>
    tx.update('volume', 'v', (draft) => {
      draft.publish = state === undefined ? [] : [{ nodeId: 'n1', state }];
    }),
  );
  desk.stage.advance(second / 5);
}

function publishStateOf({ desk }: Scene): PublishState | undefined {
  return desk.stage.store.get('volume', 'v')?.publish[0]?.state;
}

it('a volume is assigned once it is published, and removed once it is no longer used', () => {
  const scene = createScene();
  expect(scene.told()).toEqual(['complete']);
  publish(scene, 'pending-publish');
  expect(scene.told()).toEqual([]);
  publish(scene, 'published');
  expect(scene.told()).toEqual(['incremental +v']);
  publish(scene, 'pending-node-unpublish');
  expect(scene.told()).toEqual(['incremental -v']);
  publish(scene, 'pending-unpublish');
  publish(scene, undefined);
  expect(scene.told()).toEqual([]);
});

it('a complete set has the published volumes and those to be released', () => {
  expect(createScene('pending-publish').told()).toEqual(['complete']);
  expect(createScene('published').told()).toEqual(['complete +v']);
  expect(createScene('pending-node-unpublish').told()).toEqual(['complete -v']);
  expect(createScene('pending-unpublish').told()).toEqual(['complete']);
});

it('a force-removed volume is removed from the node', () => {
  const scene = createScene('published');
  scene.told();
  scene.desk.stage.write((tx) => tx.remove('volume', 'v'));
  scene.desk.stage.advance(second / 5);
  expect(scene.told()).toEqual(['incremental -v']);
});

it("a node's report of an unpublished volume is written only if that was requested", () => {
  for (const [before, after] of [
    ['pending-node-unpublish', 'pending-unpublish'],
    ['published', 'published'],
  ] as const) {
    const scene = createScene(before);
    const { desk, sessionId } = scene;
    const unpublished = ['v', 'unknown'];
    const id = desk.call({ method: 'dispatcher.report', nodeId: 'n1', sessionId, updates: [], unpublished });
    expect(desk.onlyReply(id).method).toBe('dispatcher.report');
    desk.stage.advance(second / 5);
    expect(publishStateOf(scene)).toBe(after);
  }
});

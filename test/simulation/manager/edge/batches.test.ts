// How the writer splits a job into log entries.

import { describe, expect, it } from 'vitest';
import type { Reactor } from '../../../../src/simulation/manager/reactor.ts';
import { makeNode } from '../fixtures.ts';
import { createReactorHarness } from '../harness.ts';

/**
 * The number of changes in each entry of a job that drains `nodes` nodes; with `batched` it stops when its
 * transaction is full.
 */
function entries(nodes: number, batched: boolean): number[] {
  const reactor: Reactor<Set<string>, never, 'drain'> = {
    start(leader) {
      leader.request('drain');
      return new Set();
    },
    change() {},
    commit() {},
    timer() {},
    write(_context, done, _job, tx) {
      for (const { id } of tx.list('node')) {
        if (done.has(id)) continue;
        if (batched && tx.full) return 'again';
        done.add(id);
        tx.update('node', id, (draft) => {
          draft.spec.availability = 'drain';
        });
      }
      return 'done';
    },
    written() {},
  };
  const stage = createReactorHarness({ reactor }, (tx) => {
    for (let i = 0; i < nodes; i++) tx.create('node', makeNode({ id: `n${i}` }));
  });
  return stage.commits.slice(1).map(({ actions }) => actions.length);
}

describe('a job of the writer', () => {
  it('E-109: a batch of 450 changes makes entries of 200, 200 and 50', () => {
    expect(entries(450, true)).toEqual([200, 200, 50]);
  });

  it('E-109: a batch of exactly 200 changes makes one', () => {
    expect(entries(200, true)).toEqual([200]);
    expect(entries(201, true)).toEqual([200, 1]);
  });

  it('E-109: one transaction of 500 changes makes one', () => {
    expect(entries(500, false)).toEqual([500]);
  });

  it('E-108: work that changes nothing makes none', () => {
    expect(entries(0, true)).toEqual([]);
  });
});

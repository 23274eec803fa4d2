// Machines: what crash, stop, restart, pause, resume and wipe do to memory, timers, messages and commands.

import { expect, test } from 'vitest';
import { World } from '../../../src/simulation/sim/world.ts';
import { type Puppet, PuppetWorld, puppet } from './puppet.ts';

const crash = { kind: 'crash', host: 'm1' } as const;
const stop = { kind: 'stop', host: 'm1' } as const;
const restart = { kind: 'restart', host: 'm1' } as const;
const pause = { kind: 'pause', host: 'm1' } as const;
const resume = { kind: 'resume', host: 'm1' } as const;

test.each([crash, stop])('a $kind deletes volatile state and timers', (fault) => {
  const stage = new PuppetWorld(['m1']);
  stage.command('m1', { kind: 'later', delay: 100, label: 'a' });
  expect(stage.world.stateOf('m1')?.timers.size).toBe(1);
  stage.applyFaults(fault);
  expect(stage.world.isUp('m1')).toBe(false);
  expect(stage.world.stateOf('m1')).toBeUndefined();
  stage.applyFaults(restart).advance(1_000);
  expect(stage.world.isUp('m1')).toBe(true);
  expect(stage.world.stateOf('m1')?.timers.size).toBe(0);
  expect(stage.takeNotes()).toEqual(['m1 boot']);
});

test.each([crash, stop])(
  'what is in flight to a machine at its $kind is lost; what it had sent arrives',
  (fault) => {
    const stage = new PuppetWorld(['m1', 'm2']);
    stage.command('m2', { kind: 'send', to: 'm1', label: 'to' });
    stage.command('m1', { kind: 'send', to: 'm2', label: 'from' }, { kind: 'send', to: 'm1', label: 'self' });
    expect(stage.takeNotes()).toEqual(['m1 message self from m1']);
    stage.applyFaults(fault, restart).advance(1_000);
    expect(stage.takeNotes()).toEqual(['m1 boot', 'm2 message from from m1']);
  },
);

test('a crash comes before a message that the machine sent itself at the same instant', () => {
  const stage = new PuppetWorld(['m1']);
  stage.world.inject({
    kind: 'command',
    host: 'm1',
    body: { kind: 'do', label: '', acts: [{ kind: 'send', to: 'm1', label: 'self' }] },
  });
  stage.world.inject({ kind: 'fault', fault: crash });
  stage.world.inject({ kind: 'fault', fault: restart });
  stage.advance(10);
  expect(stage.takeNotes()).toEqual(['m1 boot']);
});

test('a machine that is down or does not exist gets neither messages nor commands', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.applyFaults(crash);
  stage.command('m2', { kind: 'send', to: 'm1', label: 'a' }, { kind: 'send', to: 'm9', label: 'b' });
  stage.command('m1', { kind: 'later', delay: 1, label: 'c' });
  stage.advance(1_000).applyFaults(restart).advance(1_000);
  expect(stage.takeNotes()).toEqual(['m1 boot']);
});

test('a redundant crash, stop, restart or resume has no effect', () => {
  const stage = new PuppetWorld(['m1']);
  stage.applyFaults(restart, resume);
  stage.command('m1', { kind: 'later', delay: 5, label: 'a' });
  stage.applyFaults(restart, resume).advance(10);
  stage.applyFaults(crash, crash, stop, pause);
  expect(stage.world.isPaused('m1')).toBe(false);
  expect(stage.takeNotes()).toEqual(['m1 timer a']);
});

test('a machine that is added later boots then', () => {
  const stage = new PuppetWorld(['m1']);
  stage.advance(50);
  stage.world.inject({ kind: 'fault', fault: { kind: 'add', host: 'm2', config: { files: [] } } });
  stage.advance(0);
  stage.command('m1', { kind: 'send', to: 'm2', label: 'hello' }).advance(1_000);
  expect(stage.takeNotes()).toEqual(['m2 boot', 'm2 message hello from m1']);
  expect(stage.world.hostNames()).toEqual(['m1', 'm2']);
});

test('a reconfigured machine sees and keeps its new config, whether it was up or down', () => {
  const stage = new PuppetWorld(['m1'], ['old']);
  const configure = (files: readonly string[]) =>
    ({ kind: 'configure', host: 'm1', config: { files } }) as const;
  stage.world.inject({ kind: 'fault', fault: configure(['new']) });
  stage.advance(0);
  expect(stage.world.configOf('m1')).toEqual({ files: ['new'] });
  stage.applyFaults(crash, restart);
  expect(stage.takeNotes()).toEqual(['m1 boot', 'm1 new: ']);
  stage.applyFaults(crash);
  stage.world.inject({ kind: 'fault', fault: configure([]) });
  stage.applyFaults(restart);
  expect(stage.takeNotes()).toEqual(['m1 boot']);
});

test('a paused machine does nothing, then catches up in the order in which things came due', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.command(
    'm1',
    { kind: 'later', delay: 5_000, label: 'made first' },
    { kind: 'later', delay: 2_000, label: 'due first' },
    { kind: 'sync', label: 'disk' },
  );
  stage.applyFaults(pause);
  expect(stage.world.isPaused('m1')).toBe(true);
  stage.command('m1', { kind: 'send', to: 'm2', label: 'told to' });
  stage.command('m2', { kind: 'send', to: 'm1', label: 'news' });
  stage.advance(10_000);
  expect(stage.takeNotes()).toEqual([]);
  stage.applyFaults(resume);
  expect(stage.notes.map(({ at }) => at)).toEqual([10_000, 10_000, 10_000, 10_000]);
  expect(stage.takeNotes()).toEqual([
    'm1 message news from m2',
    'm1 synced disk',
    'm1 timer due first',
    'm1 timer made first',
  ]);
  stage.advance(1_000);
  expect(stage.takeNotes()).toEqual(['m2 message told to from m1']);
});

test('events deferred by a pause come before anything else that is due at that moment', () => {
  const stage = new PuppetWorld(['m1']);
  stage.command(
    'm1',
    { kind: 'later', delay: 200, label: 'now' },
    { kind: 'later', delay: 100, label: 'waited' },
  );
  stage.applyFaults(pause);
  stage.world.schedule([{ at: 200, input: { kind: 'fault', fault: resume } }]);
  stage.command('m1', { kind: 'send', to: 'm1', label: 'self' });
  stage.advance(1_000);
  // The timer of 200 was made before the plan, so it came due during the pause too.
  expect(stage.takeNotes()).toEqual(['m1 timer waited', 'm1 timer now', 'm1 message self from m1']);
});

test('a world saved while a machine catches up continues with the rest, including cancellations', () => {
  const stage = new PuppetWorld(['m1']);
  const cancel = { kind: 'cancel', label: 'c' } as const;
  stage.command(
    'm1',
    { kind: 'later', delay: 30, label: 'b' },
    { kind: 'later', delay: 10, label: 'a', acts: [cancel] },
  );
  stage.command('m1', { kind: 'later', delay: 20, label: 'c' }).applyFaults(pause).advance(100);
  stage.world.inject({ kind: 'fault', fault: resume });
  stage.world.step();
  stage.world.step();
  expect(stage.takeNotes()).toEqual(['m1 timer a']);
  const loaded = World.load<Puppet>(puppet, JSON.parse(JSON.stringify(stage.world.save())));
  const said: string[] = [];
  loaded.watch({ note: (_host, { text }) => said.push(text) });
  expect(loaded.nextAt).toBe(100);
  expect(loaded.pending).toBe(stage.world.pending);
  loaded.runUntil(1_000);
  expect(said).toEqual(['timer b']);
  stage.advance(900);
  expect(stage.takeNotes()).toEqual(['m1 timer b']);
  expect(loaded.digest).toBe(stage.world.digest);
});

test('a timer that came due during a pause can still be cancelled', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.command('m1', { kind: 'later', delay: 5_000, label: 'a' });
  stage.applyFaults(pause);
  stage.command('m2', { kind: 'send', to: 'm1', label: 'stop it', acts: [{ kind: 'cancel', label: 'a' }] });
  stage.advance(10_000).applyFaults(resume).advance(10_000);
  expect(stage.takeNotes()).toEqual(['m1 message stop it from m2']);
});

test('the backlog of a paused machine is lost in a crash', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.command('m1', { kind: 'later', delay: 10, label: 'a' });
  stage.applyFaults(pause);
  stage.command('m2', { kind: 'send', to: 'm1', label: 'news' });
  stage.advance(1_000).applyFaults(crash, restart, resume, pause, resume).advance(1_000);
  expect(stage.takeNotes()).toEqual(['m1 boot']);
});

test('a message that has reached a paused machine is not lost to a later cut', () => {
  const stage = new PuppetWorld(['m1', 'm2']);
  stage.applyFaults(pause);
  stage.command('m2', { kind: 'send', to: 'm1', label: 'in time' });
  stage.advance(1_000).applyFaults({ kind: 'cut', from: ['m2'], to: ['m1'] }, resume);
  expect(stage.takeNotes()).toEqual(['m1 message in time from m2']);
});

test('a paused machine that is paused again while it catches up keeps the rest', () => {
  const stage = new PuppetWorld(['m1']);
  stage.command('m1', { kind: 'later', delay: 10, label: 'a' }, { kind: 'later', delay: 20, label: 'b' });
  stage.applyFaults(pause).advance(100);
  stage.world.inject({ kind: 'fault', fault: resume });
  stage.world.inject({ kind: 'fault', fault: pause });
  stage.advance(100);
  // Catching up needs no time: the second pause finds nothing left.
  expect(stage.takeNotes()).toEqual(['m1 timer a', 'm1 timer b']);
});

test('deferred events advance time: no input precedes them, and no timer fires early', () => {
  const stage = new PuppetWorld(['m1']);
  stage.command('m1', { kind: 'later', delay: 5_000, label: 'a' });
  stage.applyFaults(pause);
  expect(stage.world.step()).toBe(false);
  expect(stage.world.now).toBe(5_000);
  stage.applyFaults(resume);
  expect(stage.notes.map(({ at, text }) => [at, text])).toEqual([[5_000, 'timer a']]);
});

test('a cancelled timer never fires, cancelling one that has fired is harmless', () => {
  const stage = new PuppetWorld(['m1']);
  stage.command('m1', { kind: 'later', delay: 10, label: 'a' }, { kind: 'later', delay: 20, label: 'b' });
  stage.command('m1', { kind: 'cancel', label: 'b' }).advance(100);
  stage.command('m1', { kind: 'cancel', label: 'a' }, { kind: 'later', delay: 10, label: 'c' }).advance(100);
  expect(stage.takeNotes()).toEqual(['m1 timer a', 'm1 timer c']);
});

test('timers cancelled late, thousands of them, do not disturb those that run', () => {
  const stage = new PuppetWorld(['m1']);
  stage.command(
    'm1',
    { kind: 'later', delay: 1_000_000, label: 'gone' },
    { kind: 'later', delay: 1_000_000, label: 'kept' },
  );
  stage.command('m1', { kind: 'cancel', label: 'gone' });
  for (let i = 0; i < 3_000; i++) {
    stage
      .command('m1', { kind: 'later', delay: 1, label: 'a' })
      .advance(1)
      .command('m1', { kind: 'cancel', label: 'a' });
  }
  stage.takeNotes();
  stage.advance(2_000_000);
  expect(stage.takeNotes()).toEqual(['m1 timer kept']);
});

test('thousands of late cancels while a machine catches up do not bring back a timer it has just cancelled', () => {
  const stage = new PuppetWorld(['m1']);
  const labels = Array.from({ length: 1_100 }, (_, i) => `fired ${i}`);
  stage
    .command('m1', ...labels.map((label) => ({ kind: 'later', delay: 1, label }) as const))
    .advance(1)
    .takeNotes();
  const acts = ['second', ...labels].map((label) => ({ kind: 'cancel', label }) as const);
  stage.command(
    'm1',
    { kind: 'later', delay: 1, label: 'first', acts },
    { kind: 'later', delay: 1, label: 'second' },
  );
  stage.applyFaults(pause).advance(10).applyFaults(resume).advance(10);
  expect(stage.takeNotes()).toEqual(['m1 timer first']);
});

test('invalid faults and inputs are rejected', () => {
  const unknown = new PuppetWorld(['m1']);
  expect(() => unknown.applyFaults({ kind: 'crash', host: 'm9' })).toThrow('there is no host m9');
  const twice = new PuppetWorld(['m1']);
  twice.world.inject({ kind: 'fault', fault: { kind: 'add', host: 'm1', config: { files: [] } } });
  expect(() => twice.advance(0)).toThrow('host m1 already exists');
  const running = new PuppetWorld(['m1']);
  expect(() => running.applyFaults({ kind: 'wipe', host: 'm1' })).toThrow(
    'm1 must be down before its disk is wiped',
  );
  expect(() => running.world.schedule([{ at: -1, input: { kind: 'fault', fault: crash } }])).toThrow(
    'a scheduled input is not in the past',
  );
});

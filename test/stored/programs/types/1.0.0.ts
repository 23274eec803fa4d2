// Uses of the types of 1.0.0 that `exports.ts` cannot show: type parameters, overloads, wrappers and subclasses.
// They are compiled, and never run.

import fc from 'fast-check';
import {
  type ChangeEvent,
  createLab,
  type Lab,
  type LabEvent,
  type LabEventKind,
  type LabEvents,
  Rejection,
  ScenarioFailure,
} from 'swarmlab';
import { type Entry, type Environment, propose, type RaftState, takeReady } from 'swarmlab/raft';
import { startSwarm } from 'swarmlab/server';
import { holds, plans, type TestPlan } from 'swarmlab/testing';

type Events = LabEvents & { readonly change: ChangeEvent };

export function anyEvent<Kind extends keyof Events>(lab: Lab, kind: Kind, event: Events[Kind]): number {
  const byAlias: LabEvent<Kind> = event;
  const byIndex: Events[Kind][] = [byAlias, lab.next(kind)];
  lab.on(kind, (next: Events[Kind]) => byIndex.push(next));
  lab.on(kind, (next: LabEvent<Kind>) => byIndex.push(next));
  return byAlias.seconds + byAlias.kind.length;
}

// This would not compile if `LabEvents[Kind]` were assignable to `LabEvent<Kind>`, as it was in 0.9.0.
export function plainEvent<Kind extends LabEventKind>(lab: Lab, kind: Kind): LabEvents[Kind] {
  const event: LabEvent<Kind> = lab.next(kind);
  lab.on(kind, (next: Events[Kind]) => next.seconds);
  return event;
}

export function inferredEvents(lab: Lab) {
  const kind: Parameters<Lab['on']>[0] = 'change';
  const change: ReturnType<Lab['next']> = lab.next('change');
  const plain: LabEventKind = lab.next().kind;
  lab.on('change', (event) => (event.view === 'task' ? event.task.state : event.node?.name));
  return [kind, change, plain, lab.next('leader', '10s').term];
}

export function invariants(lab: Lab, count: number, typed: Parameters<Lab['invariant']>[1]): void {
  lab.invariant('boolean', (own) => own.alive('web').length > 0);
  lab.invariant('assertion', (own) => own.expect('has quorum'));
  lab.invariant('optional', (own) => own.leader()?.startsWith('manager'));
  lab.invariant('guarded', () => count && count > 1);
  lab.invariant('guarded assertion', (own) => count && own.expect('has quorum'));
  lab.invariant('matcher', () => ({ assert: true, length: 1 }));
  lab.invariant('parsed', () => JSON.parse('true'));
  lab.invariant('throws', () => {
    throw new Error('it');
  });
  lab.invariant<boolean>('explicit', () => true);
  lab.invariant('derived', typed);
}

export function replaceMethods(lab: Lab): void {
  const { invariant, say, on, next } = lab;
  lab.invariant = (name, check) => invariant.call(lab, name.trim(), check);
  lab.say = (text) => say.call(lab, text.trim());
  lab.say = (text, options) => say.call(lab, text.trim(), { ...options, zh: options?.zh ?? text });
  lab.say = (text, options = {}) => say.call(lab, text, options);
  lab.say = (...args) => say.apply(lab, args);
  lab.on = (kind, listener) => on.bind(lab)(kind, listener);
  lab.next = (kind, timeout) => next.bind(lab)(kind, timeout);
}

export function narrate(lab: Lab, ...args: Parameters<Lab['say']>): void {
  const options: Parameters<Lab['say']>[1] = { zh: '文本', subject: 'service web' };
  const narrator: Pick<Lab, 'say'> = { say: (text, given) => lab.say(text, given) };
  narrator.say(...args);
  lab.say.bind(lab)('text', options);
  lab.say.bind(lab, 'text')(options);
}

export function assertions(lab: Lab, conditions: readonly string[]): void {
  lab.expect('web responds');
  lab.expect('it', true);
  lab.until('web responds');
  lab.until('web responds', '1m');
  lab.until('it', () => true, '1m');
  conditions.forEach(lab.expectNot, lab);
}

export function waitFor(lab: Lab, duration: string, seconds: number): void {
  lab.wait(duration);
  lab.wait(`${seconds}s`);
  lab.service.update('web', { update: { delay: duration } });
}

export class OwnFailure extends ScenarioFailure {}

export const errors: readonly Error[] = [new OwnFailure('it'), new Rejection('it')];

export const isRejection = (error: unknown): error is Rejection => error instanceof Rejection;

export function raft(state: RaftState<string, number>, env: Environment<string>): readonly Entry<string>[] {
  propose(state, env, 'x = 1');
  return takeReady(state, env).committedEntries;
}

export async function tests(): Promise<void> {
  const swarms: fc.Arbitrary<TestPlan> = plans({ managers: [3], workers: [2] });
  await fc.assert(fc.asyncProperty(swarms, holds('has quorum')));
  await holds('has quorum').assert(swarms, { numRuns: 1, timeLimit: '1s', search: false });
  fc.assert(fc.property(fc.nat(), (seed) => createLab({ seed }).finish().passed));
  await using swarm = await startSwarm({ managers: 1 });
  await swarm.reset(swarm.save());
}

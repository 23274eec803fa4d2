import { expect, test } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/index.ts';
import { deployed, thrownBy } from './labs.ts';

test.each<[string, RegExp, (lab: CreatedLab) => unknown]>([
  ['an invariant', /cannot check "up"/, (lab) => lab.invariant('up', () => true)],
  [
    'a function',
    /cannot check "up"/,
    (lab) => lab.property({ name: 'up', when: 'eventually', holds: () => true }),
  ],
  ['a listener', /listeners of lab.on/, (lab) => lab.on('leader', () => {})],
  ['traffic', /traffic would count nothing/, (lab) => lab.traffic({ to: 'manager1:80' })],
  ['its end', /has finished/, (lab) => lab.finish()],
  [
    'a violation',
    /after a property has failed/,
    (lab) => [lab.property('has quorum within 0s'), thrownBy(() => lab.crash('manager1'))],
  ],
  [
    'a property that has ended unmet',
    /after a property has failed/,
    (lab) => [lab.property('sometimes node manager1 down'), lab.endProperty('all')],
  ],
])('a lab with %s is not cloned', (_, message, prepare) => {
  const lab = createLab({ managers: 1 });
  prepare(lab);
  expect(() => lab.clone()).toThrow(message);
  lab.discard();
});

test('a discarded lab can only be read, and a finished one keeps its outcome', () => {
  const [lab, finished] = [createLab({ managers: 1 }), createLab({ managers: 1 })];
  lab.property('sometimes node manager1 down');
  lab.discard();
  expect(lab.leader()).toBe('manager1');
  for (const call of [lab.finish, lab.clone, () => lab.wait('1s')])
    expect(call).toThrow('the lab was discarded');
  const { digest } = finished.finish();
  finished.discard();
  expect(finished.finish().digest).toBe(digest);
});

test('a lab is cloned once its functions have ended, but not during another call', () => {
  const lab = createLab({ managers: 1 });
  lab.invariant('up', () => true);
  lab.on('leader', () => {})();
  lab.endProperty('up');
  expect(lab.clone().finish().passed).toBe(true);
  expect(() => lab.until('a clone', () => lab.clone().seconds > 0)).toThrow('during another call');
  expect(() => Reflect.apply(lab.clone, lab, [7])).toThrow('an object with seed');
});

test('an outage counts from before the clone, and the error has both seeds and hides passwords', () => {
  const lab = createLab({ managers: 1, workers: 1, seed: 4 });
  lab.docker('service create --name db -e DB_PASSWORD --constraint node.role==worker redis', {
    env: { DB_PASSWORD: 'tr0ub4dor-and-3' },
  });
  lab.property('db.running = 1 within 1m');
  lab.crash('worker1');
  lab.wait('50s');
  const clone = lab.clone({ seed: 7 });
  clone.say('tr0ub4dor-and-3');
  expect(clone.story()).not.toContain('tr0ub4dor');
  const { message } = thrownBy(() => clone.wait('11s'));
  expect(message).toMatch(/violated.*\(seed 4, cloned with seed 7\).*worker1 is off.*docker service create/s);
  expect([lab.seed, clone.seed]).toEqual(['4', '7']);
  lab.wait('9s');
  expect(() => lab.wait('2s')).toThrow('(seed 4)');
});

test('a clone with a seed is explained, saved and loaded, and has no plan', () => {
  const lab = deployed({}, { managers: 3, invariants: true });
  lab.crash('manager1');
  lab.wait('8s');
  const clone = lab.clone({ seed: 5 });
  const [loaded, early] = [createLab({ managers: 1 }), clone.save()];
  const { name } = clone.next('leader');
  expect(clone.explain('election').line).toContain(name);
  expect(() => clone.plan()).toThrow('no plan for a clone with a seed');
  const late = clone.save();
  const [seconds, number] = [clone.seconds, lab.clone({ seed: 5 }).random('purpose', 2 ** 30)];
  clone.wait('30s');
  const { digest, seed } = clone.finish();
  expect(seed).toBe('5');
  loaded.loadWorld(early);
  expect([loaded.next('leader').seconds, loaded.random('purpose', 2 ** 30)]).toEqual([seconds, number]);
  expect(lab.random('purpose', 2 ** 30)).not.toBe(number);
  loaded.loadWorld(late);
  loaded.wait('30s');
  expect(loaded.finish()).toMatchObject({ digest, seed });
});

test('a seed that is used again gives new IDs', () => {
  let lab = deployed({}, { invariants: true });
  for (const name of ['api', 'db']) {
    lab = lab.clone({ seed: 1 });
    lab.service.create(name, { image: name });
    lab.untilConverged();
  }
  expect(new Set(lab.docker('service ls -q').split('\n')).size).toBe(3);
});

test('the seed of a clone decides the races, which the default seed avoids', () => {
  const lab = deployed();
  lab.image('web:2', { health: 'never' });
  const losesTwo = (seed: number): boolean => {
    const clone = lab.clone({ seed });
    let fewest = 3;
    clone.on('change', () => {
      fewest = Math.min(fewest, clone.alive('web').length);
    });
    clone.service.update('web', { image: 'web:2' });
    clone.wait('1m');
    return fewest < 2;
  };
  expect(losesTwo(1)).toBe(false);
  expect(Array.from({ length: 30 }, (_, i) => i + 2).some(losesTwo)).toBe(true);
});

test('a clone knows what the original has observed', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.docker(
    'service create --name db --mount source=data,target=/data --constraint node.role==worker redis',
  );
  lab.docker('swarm update --task-history-limit 1');
  lab.fork('deployed');
  lab.node.update(lab.alive('db')[0]?.node ?? '', { availability: 'drain' });
  lab.wait('1m');
  const clone = lab.clone();
  expect(thrownBy(() => clone.expect('db keeps its data')).message).toBe(
    thrownBy(() => lab.expect('db keeps its data')).message,
  );
  clone.loadWorld('deployed');
  expect(clone.seconds).toBeLessThan(lab.seconds);
});

test('a clone with a seed keeps that seed when it loads a fork of the original', () => {
  const lab = createLab({ managers: 3, workers: 0 });
  lab.fork('formed');
  const electionTime = (clone: CreatedLab): number => {
    clone.crash('manager1');
    clone.until('another leader', () => (clone.leader() ?? 'manager1') !== 'manager1');
    return clone.seconds;
  };
  const expected = electionTime(lab.clone({ seed: 7 }));
  expect(electionTime(lab.clone())).not.toBe(expected);
  lab.wait('5s');
  const clone = lab.clone({ seed: 7 });
  for (const each of [clone.clone(), clone]) {
    each.loadWorld('formed');
    expect(electionTime(each)).toBe(expected);
  }

  // A fork that the clone makes itself continues as the clone did.
  clone.loadWorld('formed');
  clone.wait('5s');
  clone.fork('formed');
  const own = electionTime(clone);
  clone.loadWorld('formed');
  expect(electionTime(clone)).toBe(own);
});

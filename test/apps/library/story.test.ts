import { deepStrictEqual } from 'node:assert';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { type CreatedLab, createLab, explanationText } from '../../../src/index.ts';
import { deployed } from './labs.ts';

function play(lab: CreatedLab): CreatedLab {
  lab.say('before');
  lab.crash('manager1');
  lab.say('after');
  lab.atLeader().service.scale('web', 4);
  lab.untilConverged();
  lab.expect('has quorum');
  return lab;
}

test('lab.story refuses an option that it would ignore', () => {
  const lab = createLab({ managers: 1, workers: 0 });
  expect(() => Reflect.apply(lab.story, lab, [{ last: 3 }])).toThrow('lab.story takes no arguments');
});

test('a quiet lab has the story that `onLine` receives, also in a clone', () => {
  const heard = deployed({}, { managers: 3, onLine: () => {} });
  const quiet = deployed({}, { managers: 3 });
  const labs = [heard.clone(), quiet.clone(), quiet];
  const story = play(heard).story();
  expect(story).toMatch(/swarm init.*before.*manager1 loses power.*after.*wins the election.*has quorum/s);
  for (const lab of labs) expect(play(lab).story()).toBe(story);
});

test('the story of a loaded world is whole, and has no line twice', () => {
  const heard = deployed({}, { onLine: () => {} });
  const quiet = deployed();
  for (const saved of [quiet.save(), heard.save()]) {
    quiet.loadWorld(saved);
    expect(quiet.story()).toBe(heard.story());
  }
});

test('an explanation prints as its text, and is still plain data', () => {
  const explanation = deployed().explain('web');
  const text = explanationText(explanation);
  expect([`${explanation}`, inspect(explanation)]).toEqual([text, text]);
  deepStrictEqual(explanation, structuredClone(explanation));
  expect(explanation).toStrictEqual({ ...explanation });
});

import { describe, expect, it } from 'vitest';
import {
  behaviourOf,
  createBehaviours,
  imageDigest,
  imageName,
  registryOf,
  repositoryOf,
  setBehaviour,
} from '../../../../src/simulation/model/images/image-behaviour.ts';

const digest = `sha256:${'12ab'.repeat(16)}`;

describe('an image name', () => {
  it.each([
    ['nginx', 'nginx:latest', 'nginx', 'registry-1.docker.io'],
    ['docker.io/library/nginx:1.27', 'nginx:1.27', 'nginx', 'registry-1.docker.io'],
    [`nginx:latest@${digest}`, 'nginx:latest', 'nginx', 'registry-1.docker.io'],
    [`nginx@${digest}`, `nginx@${digest}`, 'nginx', 'registry-1.docker.io'],
    ['team/app', 'team/app:latest', 'team/app', 'registry-1.docker.io'],
    [
      'reg.example.com:5000/team/app',
      'reg.example.com:5000/team/app:latest',
      'reg.example.com:5000/team/app',
      'reg.example.com:5000',
    ],
    ['localhost/app:2', 'localhost/app:2', 'localhost/app', 'localhost'],
  ])('of %s', (image, name, repository, registry) => {
    expect(imageName(image)).toBe(name);
    expect(repositoryOf(name)).toBe(repository);
    expect(registryOf(name)).toBe(registry);
  });
});

describe('the script of an image', () => {
  it('for one host wins over the one for all hosts', () => {
    const behaviours = createBehaviours();
    const everywhere = { run: { kind: 'exit', after: 1, code: 1 } } as const;
    const here = { run: { kind: 'exit', after: 1, code: 2 } } as const;
    setBehaviour(behaviours, 'app', everywhere);
    setBehaviour(behaviours, 'docker.io/library/app:latest', here, 'w1');
    expect(behaviourOf(behaviours, 'w1', 'app')).toEqual(here);
    expect(behaviourOf(behaviours, 'w2', `app:latest@${digest}`)).toEqual(everywhere);
    expect(behaviourOf(behaviours, 'w1', 'app:2')).toEqual({});
  });

  it('stays with its content when the name moves to other content', () => {
    const behaviours = createBehaviours();
    const [one, two] = [{ content: 'one', logs: [] }, { content: 'two' }];
    setBehaviour(behaviours, 'app', one);
    setBehaviour(behaviours, 'app', two);
    const of = (known: string): unknown =>
      behaviourOf(behaviours, 'w1', 'app', { name: 'app:latest', digest: known });
    expect(behaviourOf(behaviours, 'w1', 'app')).toEqual(two);
    expect(of(imageDigest('app', 'one'))).toEqual(one);
    expect(of(imageDigest('app', 'two'))).toEqual(two);
    // Pulled before the name had any script.
    expect(of(imageDigest('app'))).toEqual({});
    // An unknown digest that was tagged with this name.
    expect(of(digest)).toEqual(two);
  });
});

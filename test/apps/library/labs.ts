// Labs in the states from which the tests of this folder start.

import { type CreatedLab, createLab, type LabOptions, type ServiceOptions } from '../../../src/index.ts';

/** Three machines by default, each with one replica of `web`. */
export function deployed(service: ServiceOptions = {}, options: LabOptions = {}): CreatedLab {
  const lab = createLab({ managers: 1, workers: 2, ...options });
  lab.service.create('web', { image: 'web:1', replicas: 3, ...service });
  lab.untilConverged();
  return lab;
}

export function thrownBy(action: () => unknown): Error {
  try {
    action();
  } catch (error) {
    if (error instanceof Error) return error;
  }
  throw new Error('it has thrown no error');
}

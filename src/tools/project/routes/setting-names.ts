// Finds the services that `needs:` and `addresses:` name.

import { nearestWord } from '../../../lab/base/validate.ts';
import { listOf } from '../../../lab/base/wording.ts';
import { UnfitSetting } from '../load/settings.ts';
import { type ServiceNames, serviceCalled } from '../services/names.ts';

/** @throws UnfitSetting if there is no such service */
export function serviceInSettings<S extends ServiceNames>(key: string, name: string, all: readonly S[]): S {
  const service = serviceCalled(name, all);
  if (service !== undefined) return service;
  const names = all.map((each) => each.name);
  const meant = nearestWord(name, names);
  const remedy = meant === undefined ? `the services are ${listOf(names, 10)}` : `did you mean ${meant}?`;
  throw new UnfitSetting(name, `${key}: in swarmlab.yml names ${name}, which is no service; ${remedy}`);
}

// Gives the services of a session the settings of its world, as they are defined, and records what each setting has done.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { namespaceLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { differInSetting, withSetting } from '../fixes/service-setting.ts';
import { isCalled, parseSetting, type SettingEffect } from '../setup/settings.ts';
import type { Feature } from './features.ts';
import type { ServiceOccasion, Session } from './session.ts';

/** What each setting of the world has done so far. */
export class SettingEffects implements Feature {
  readonly isAboutWorld = true;
  readonly byText = new Map<string, SettingEffect>();

  continueFrom(original: SettingEffects): void {
    for (const [text, effect] of original.byText) this.byText.set(text, effect);
  }
}

/**
 * A later update by the workload wins over a setting, and so does a later definition that changes the same value. A
 * setting that Docker rejects leaves the service as it is.
 * @returns the occasion `update` for such a definition
 */
export function withSettingsOf(
  session: Session,
  swarm: Swarm,
  given: ServiceSpec,
  occasion: ServiceOccasion,
): readonly [ServiceSpec, ServiceOccasion] {
  const { commands } = session;
  const { set = [] } = session.beginning;
  const settingEffects = session.feature(SettingEffects).byText;
  const overriddenBy = commands.current?.location ?? 'a later command';
  const own = set.flatMap((text) => {
    const setting = parseSetting(text);
    const stack = lookupLabel(given.labels, namespaceLabel);
    return 'service' in setting && isCalled(setting.service, given.name, stack) ? { text, ...setting } : [];
  });
  if (occasion === 'update') {
    // Of two values for one flag, the later one is in force.
    for (const setting of own.filter((each) => own.findLast(({ flag }) => flag === each.flag) === each)) {
      const effect = settingEffects.get(setting.text);
      const restored = attempt(ScenarioFailure, () => withSetting(given, setting, swarm)) ?? given;
      if (effect && restored !== given) settingEffects.set(setting.text, { overriddenBy, ...effect });
    }
    return [given, occasion];
  }
  let isOverridden = false;
  const result = own.reduce((spec, setting) => {
    const known = settingEffects.get(setting.text);
    const services = [...new Set([...(known?.services ?? []), spec.name])];
    const effect = {
      hasChanged: false,
      ...(occasion === 'definition' && { first: spec }),
      ...known,
      services,
    };
    try {
      const changed = withSetting(spec, setting, swarm);
      // A saved swarm is scaled step by step while it forms, up to the replicas that its cluster has.
      if (occasion === 'saved swarm' && setting.flag === 'replicas') return spec;
      const { first } = known ?? {};
      if (changed !== spec && first?.name === spec.name && differInSetting([first, spec], setting, swarm)) {
        settingEffects.set(setting.text, { overriddenBy, ...effect, isRedefined: true });
        isOverridden = true;
        return spec;
      }
      const change = { before: spec, after: changed, words: commands.current?.words ?? [] };
      settingEffects.set(setting.text, changed === spec ? effect : { ...effect, hasChanged: true, change });
      return changed;
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      if (!effect.hasChanged) settingEffects.set(setting.text, { ...effect, problem: error.message });
      return spec;
    }
  }, given);
  return [result, isOverridden ? 'update' : occasion];
}

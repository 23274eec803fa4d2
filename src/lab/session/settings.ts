// Applies settings such as `web.replicas=3` to each service as it is defined, and records each setting's effect.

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
 * Applies the matching settings to a service's spec. A later update by the workload overrides a setting, and so does a
 * later definition that changes the same value. A setting that Docker rejects leaves the spec unchanged.
 * @returns the new spec and the occasion, which becomes `update` for a definition that overrides a setting
 */
export function withSettingsOf(
  session: Session,
  swarm: Swarm,
  input: ServiceSpec,
  occasion: ServiceOccasion,
): readonly [ServiceSpec, ServiceOccasion] {
  const { commands } = session;
  const { set = [] } = session.beginning;
  const settingEffects = session.feature(SettingEffects).byText;
  const overriddenBy = commands.current?.location ?? 'a later command';
  const matching = set.flatMap((text) => {
    const setting = parseSetting(text);
    const stack = lookupLabel(input.labels, namespaceLabel);
    return 'service' in setting && isCalled(setting.service, input.name, stack) ? { text, ...setting } : [];
  });
  if (occasion === 'update') {
    // Of two values for one flag, the later one is in force.
    for (const setting of matching.filter(
      (each) => matching.findLast(({ flag }) => flag === each.flag) === each,
    )) {
      const effect = settingEffects.get(setting.text);
      const restored = attempt(ScenarioFailure, () => withSetting(input, setting, swarm)) ?? input;
      if (effect && restored !== input) settingEffects.set(setting.text, { overriddenBy, ...effect });
    }
    return [input, occasion];
  }
  let isOverridden = false;
  const result = matching.reduce((spec, setting) => {
    const earlier = settingEffects.get(setting.text);
    const services = [...new Set([...(earlier?.services ?? []), spec.name])];
    const effect = {
      hasChanged: false,
      ...(occasion === 'definition' && { first: spec }),
      ...earlier,
      services,
    };
    try {
      const changed = withSetting(spec, setting, swarm);
      // A saved swarm is scaled step by step while it forms, up to the replicas that its cluster has.
      if (occasion === 'saved swarm' && setting.flag === 'replicas') return spec;
      const { first } = earlier ?? {};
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
  }, input);
  return [result, isOverridden ? 'update' : occasion];
}
